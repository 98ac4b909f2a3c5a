/** The table of the messages that each transport carries. */

import { html, nothing, type TemplateResult } from 'lit';
import type { SentCounts } from '../../../shared/links/traffic';
import { type Rates, TRANSPORT_NAMES } from '../../live/observing/transports';
import { count, figure } from '../../state/text';

export function transportTable({ uncounted, ...rates }: Rates): TemplateResult {
  const row = (kind: keyof SentCounts) =>
    html`<div data-transport=${kind}><dt translate="no">${TRANSPORT_NAMES[kind]}</dt>
      <dd translate="no">${figure(Math.round(rates[kind]))}</dd></div>`;
  const note = html`<p>This omits ${count(uncounted, 'node')} of an older release.</p>`;
  return html`<div class="transports"><h2>Messages a second</h2>
    <dl>${row('channel')}${row('socket')}</dl> ${uncounted > 0 ? note : nothing}</div>`;
}
