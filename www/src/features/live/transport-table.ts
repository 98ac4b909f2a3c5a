/** The table of the messages that each transport carries. */

import { html, type TemplateResult } from 'lit';
import type { SentCounts } from '../../../shared/links/traffic';
import { TRANSPORT_NAMES } from '../../live/observing/transports';
import { figure } from '../../state/text';
import { MANUAL, manualLink } from '../../ui/manual';

const EDGE_RECIPE = `${MANUAL}live-ring.html#stop-the-edge-server`;

/** If the page `hasManual`, an idle WebSocket leads to the recipe for a ring that uses it. */
export function transportTable(rates: SentCounts, hasManual = false): TemplateResult {
  const name = (kind: keyof SentCounts) =>
    kind === 'socket' && hasManual && Math.round(rates.socket) === 0
      ? manualLink(
          EDGE_RECIPE,
          html`${TRANSPORT_NAMES.socket}<span class="unseen" translate="yes">: run nodes on an edge server</span>`,
        )
      : TRANSPORT_NAMES[kind];
  const row = (kind: keyof SentCounts) =>
    html`<div data-transport=${kind}><dt translate="no">${name(kind)}</dt>
      <dd translate="no">${figure(Math.round(rates[kind]))}</dd></div>`;
  return html`<div class="transports"><h2>Messages a second</h2>
    <dl>${row('channel')}${row('socket')}</dl></div>`;
}
