/** The line of the key that names the two kinds of arrow, on a ring that has both transports. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Member } from '../../live/observing/members';
import { channelsOf, TRANSPORT_NAMES } from '../../live/observing/transports';
import { drawArrow } from '../../ui/ring/activity';

const SAMPLE = { a: { x: 0, y: 0 }, c: { x: 18, y: 0 }, b: { x: 36, y: 0 } };

export function transportKey(members: readonly Member[]): TemplateResult | typeof nothing {
  if (!channelsOf(members)) return nothing;
  const entry = (kind: keyof typeof TRANSPORT_NAMES) =>
    html`<li><svg viewBox="0 -7 40 14" aria-hidden="true">${drawArrow(SAMPLE, 'sample', 1, kind === 'socket')}</svg>
      <span translate="no">${TRANSPORT_NAMES[kind]}</span></li>`;
  return html`<ul class="mark-key transport-key" aria-label="Transports of the arrows"
    >${entry('channel')}${entry('socket')}</ul>`;
}
