/** Shows how many keys move when one node joins: hash mod n beside consistent hashing (§4.2). */

import { html, nothing, type TemplateResult } from 'lit';
import type { NodeMoves, PlacementComparison } from '../../engine/types';
import type { App } from '../../state/app';
import { count, figure } from '../../state/text';
import { type Bar, barIcon } from '../../ui/bars';
import { nodeTag } from '../../ui/node-tag';
import { SMALL_RING, tintOf } from '../../ui/tint';
import type { MakeView } from '../../ui/view';
import styles from './placement.css?inline';

type Deps = Pick<App, 'run'>;

interface Scheme {
  name: string;
  rows: readonly NodeMoves[];
  /** The fraction of keys that moves on average. */
  expected: string;
}

const movedOf = ({ to_new, to_old }: NodeMoves): number => to_new + to_old;

const sum = (rows: readonly NodeMoves[], of: (row: NodeMoves) => number): number =>
  rows.reduce((total, row) => total + of(row), 0);

/** Where the keys that move end up. */
function destinations(rows: readonly NodeMoves[]): string {
  const [toNew, toOld] = [sum(rows, (row) => row.to_new), sum(rows, (row) => row.to_old)];
  if (toOld) return `${figure(toNew)} to the new node, ${figure(toOld)} between old nodes`;
  return toNew ? 'All to the new node, none between old nodes' : 'The new node gets no key';
}

/** `longest` is the most keys on any node under either scheme, so that the bars compare. */
function scheme({ run }: Deps, { name, rows, expected }: Scheme, longest: number) {
  const [keys, moved] = [sum(rows, (row) => row.keys), sum(rows, movedOf)];
  const barOf = (row: NodeMoves): Bar => ({
    share: (row.keys - movedOf(row)) / longest,
    former: row.keys / longest,
    tint: tintOf(row.node),
  });
  const bar = (row: NodeMoves) => html`<li>${nodeTag(run, row.node)} ${barIcon(barOf(row))}
    <small>${movedOf(row)}<span class="unseen"> keys move out</span> of ${row.keys}</small></li>`;
  return html`<section><h3>${name}</h3>
    <p class="result"><b>${Math.round((moved / keys) * 100)}%</b>
      ${figure(moved)} of ${figure(keys)} keys move <small>On average ${expected}</small></p>
    <ul>${rows.slice(0, SMALL_RING).map(bar)}</ul>
    <p class="where">${destinations(rows)}</p></section>`;
}

function comparison(app: Deps, { modulo, consistent, is_sample }: PlacementComparison) {
  const nodes = modulo.length;
  const longest = Math.max(...[...modulo, ...consistent].map(({ keys }) => keys));
  const schemes = [
    { name: 'hash mod n', rows: modulo, expected: `${nodes} in ${nodes + 1}` },
    { name: 'Consistent hashing', rows: consistent, expected: `1 in ${nodes + 1}` },
  ];
  return html`<h2>From ${count(nodes, 'node')} to ${nodes + 1}: which keys change owner?</h2>
    <div class="schemes">${schemes.map((one) => scheme(app, one, longest))}</div>
    <p class="key">${barIcon({ share: 1 })} stays ${barIcon({ share: 0, former: 1 })} moves
      <span>${is_sample ? 'Sample keys' : 'This run’s keys'}, hashed with MD5${
        nodes > SMALL_RING ? `; the first ${SMALL_RING} nodes are drawn` : nothing
      }</span></p>`;
}

export const view: MakeView = (app) => ({
  styles,
  questions: () => ({ placement: ['placement'] }),
  template(): TemplateResult {
    const found = app.run.snap?.answers?.placement;
    const none = found === null ? 'No node can join this ring now.' : 'Measuring…';
    return html`<section class="placement whole" aria-label="Placement" tabindex="0"
      ><div>${found ? comparison(app, found) : html`<p class="key">${none}</p>`}</div></section>`;
  },
});
