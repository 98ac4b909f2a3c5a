/** The one button beside a caption: it offers the next action, and is Pause while that plays. */

import { html, type TemplateResult } from 'lit';

type Role = { label: string | undefined; act(): void; isDisabled?: boolean } | { pause(): void };

/** Both roles share one element, so it keeps the focus. */
export function mainButton(role: Role): TemplateResult {
  const isPause = 'pause' in role;
  const isDisabled = !isPause && Boolean(role.isDisabled);
  const click = (): void => (isPause ? role.pause() : role.act());
  return html`<button class="go" ?data-pause=${isPause} ?data-announce=${!isPause && !isDisabled}
    aria-disabled=${isDisabled} @click=${click}>${isPause ? 'Pause' : role.label}</button>`;
}
