/** The table's rows for many keys: how many each node stores, and how many reads it has answered. */

import { html, nothing, type TemplateResult } from 'lit';
import { barIcon } from '../../ui/bars';
import { markKey } from '../../ui/mark-key';
import { gainOf } from '../../ui/ring/transfers';
import { tintsOf } from '../../ui/ring/turns';
import { stateEntries } from '../../ui/shop/key-states';
import { tintOf } from '../../ui/tint';
import type { Board } from './board';

export interface BarRow {
  name: 'all keys' | 'reads';
  /** By column. A count is absent if its node has not reported it. */
  bars: { count?: number; former?: number }[];
}

export function barRowsOf(board: Board, nodes: readonly string[]): BarRow[] {
  const { ring, moves, running } = board;
  if (!board.showsData) return [];
  const stored = nodes.map((node) => {
    const count = ring.keysStoredOn(node);
    // A node that is down drops nothing.
    const isKnown = count !== undefined && moves?.waiting === 0 && running.includes(node);
    return { count, former: isKnown ? count - gainOf(moves.routes, node) : undefined };
  });
  const rows: BarRow[] = [{ name: 'all keys', bars: stored }];
  const { reads, answered = [] } = ring.batches ?? {};
  const bars = nodes.map((node) => ({ count: answered[ring.run.nodeIndex(node)] }));
  return reads ? [...rows, { name: 'reads', bars }] : rows;
}

export function barRows(board: Board, nodes: readonly string[]): TemplateResult[] {
  const { run, batches } = board.ring;
  const tints = tintsOf(run.snap);
  return barRowsOf(board, nodes).map(({ name, bars }) => {
    const highest = Math.max(1, ...bars.flatMap(({ count = 0, former = 0 }) => [count, former]));
    // A full bar stands for all reads, so that the bars grow while they are sent.
    const full = name === 'reads' ? Math.max(highest, batches?.reads?.requests ?? 0) : highest;
    const cells = bars.map(({ count, former = 0 }, i) => {
      const tint = tintOf(run.nodeIndex(nodes[i] ?? ''), tints);
      const bar = { share: (count ?? 0) / full, former: former / full, tint };
      return html`<td>${barIcon(bar, true)}<span>${count ?? '?'}</span></td>`;
    });
    return html`<tr class="board-bars" data-row=${name} .style=${`--digits:${String(highest).length}`}
      ><th scope="row">${name}</th>${cells}</tr>`;
  });
}

/** Names the dots on the ring. */
export function dotsKey(board: Board): TemplateResult | typeof nothing {
  const { health: report, ring } = board.ring.run.snap ?? {};
  if (!board.showsData || !report || !ring) return nothing;
  const entries = stateEntries({ report, n: ring.n, noun: 'key' });
  const former = board.moves?.waiting === 0 ? ' Dashed bar: before.' : '';
  return html`<div class="board-dots-key">${markKey(entries)}
    <p>Dot’s colour: its first replica.${former}</p></div>`;
}
