/** What loads measured: not the mean alone, but what one request in a thousand waits (§2.2). */

import { html, nothing, type TemplateResult } from 'lit';
import type { Latencies, LoadView } from '../../engine/types';
import type { App } from '../../state/app';
import { milliseconds, seconds } from '../../state/text';
import { markIcon } from '../../ui/marks';
import { why } from './why';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

const COLUMNS: readonly [string, (of: Latencies) => string][] = [
  ['count', (of) => String(of.count)],
  ['mean', (of) => milliseconds(of.mean_ms)],
  ['99th', (of) => milliseconds(of.p99_ms)],
  ['99.9th', (of) => milliseconds(of.p999_ms)],
];

const line = (name: string, of: Latencies): TemplateResult => html`<tr role="row">
  <th scope="row" role="rowheader">${name}</th>
  ${COLUMNS.map(([, cell]) => html`<td role="cell">${cell(of)}</td>`)}</tr>`;

/** Only what has happened: a row of noughts says nothing. */
function rest(load: LoadView): string {
  const parts = [
    `${load.ops_per_second.toFixed(1)} requests per second`,
    load.refused && `${load.refused} refused`,
    load.timed_out && `${load.timed_out} timed out`,
    load.dropped && `${load.dropped} not sent because too many were pending`,
    load.items_returned && `${load.items_returned} deleted items reappeared`,
    load.items_lost && `${load.items_lost} items lost`,
  ];
  return `${parts.filter(Boolean).join(', ')}.`;
}

/** Reads by how many versions they found (§6.3). */
function versions(load: LoadView): string {
  const all = load.versions.reduce((sum, n) => sum + n, 0);
  const [one = 0, ...more] = load.versions;
  const found = more.reduce((sum, n) => sum + n, 0);
  if (!all || !found) return '';
  const share = ((one / all) * 100).toFixed(2);
  return ` ${share}% of non-empty reads saw exactly one version.`;
}

/** The newest that were not served, each a way to its own page. */
function failures(app: Deps): TemplateResult | typeof nothing {
  const failed = app.run.snap?.failed ?? [];
  if (!failed.length) return nothing;
  return html`<ul class="failed" aria-label="Failed requests">${failed.map(
    (op) => html`<li><time>${seconds(op.started_ms)}</time> <span><button class="link"
      @click=${() => app.ui.select({ tab: 'op', op: op.id })}>${op.id}</button> ${op.kind}
      ${markIcon('failed')} ${op.definite ? 'refused' : 'timed out'}
      ${why(app, { op: op.id }, `did ${op.id} fail`)}</span></li>`,
  )}</ul>`;
}

export function loadRows(app: Deps): TemplateResult | typeof nothing {
  const load = app.run.snap?.state.load;
  if (!load) return nothing;
  const heads = COLUMNS.map(([name]) => html`<th scope="col" role="columnheader">${name}</th>`);
  return html`<section><h3>Load so far</h3>
    <table class="moves loads" role="table" aria-label="Load so far">
    <thead role="rowgroup"><tr role="row"><th scope="col" role="columnheader">ms</th>
      ${heads}</tr></thead>
    <tbody role="rowgroup">${line('reads', load.reads)} ${line('writes', load.writes)}</tbody>
    </table>
    <p class="note">${rest(load)}${versions(load)}</p> ${failures(app)}</section>`;
}
