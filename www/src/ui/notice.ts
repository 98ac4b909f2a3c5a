/** What went wrong with an act, until somebody has read it. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../state/app';
import type { UiState } from '../state/ui-state';
import { type NeedsUpdate, update } from '../state/update';
import { sign } from './sign';

export const updateButton = (ui: UiState, reason: NeedsUpdate): TemplateResult =>
  html`<button class="go" @click=${() => ui.guard(update(reason, ui.isWhole))}>Update</button>`;

export function notice(app: Pick<App, 'run' | 'ui'>): TemplateResult | typeof nothing {
  // A stopped engine says so once, in its own panel.
  if (!app.ui.notice || app.run.fatal) return nothing;
  return html`<p class="notice" role="alert">${sign('bad')}<span>${app.ui.notice}</span>
    ${app.ui.needsUpdate ? updateButton(app.ui, app.ui.needsUpdate) : nothing}
    <button class="btn" @click=${app.ui.dismissNotice}>Close</button></p>`;
}
