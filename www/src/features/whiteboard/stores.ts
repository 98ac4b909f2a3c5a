/** Who stores what: the table of keys and nodes. */

import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { KeyView } from '../../engine/types';
import { markIcon } from '../../ui/marks';
import { nodeTag } from '../../ui/node-tag';
import { type CopyStatement, copyStatements } from '../../ui/ring/label-statements';
import { sign } from '../../ui/sign';
import { SMALL_RING } from '../../ui/tint';
import { barRows, barRowsOf, dotsKey } from './bars';
import type { Board } from './board';
import { keyLabels } from './key-labels';

/** The marks of this many nodes fit beside a key's name. */
const NARROW_MAX = 7;
/** The same with bars, for counts of two digits. Longer counts leave room for one node fewer. */
const BARS_NARROW_MAX = 6;

const ICONS = {
  current: markIcon('running'),
  stale: markIcon('stale'),
  siblings: markIcon('siblings'),
  'lacks a sibling': markIcon('stale'),
  deleted: sign('tomb'),
  hint: markIcon('hint'),
  /** A replica that stores nothing of the key. */
  empty: markIcon('beyond'),
  /** A real replica that has not reported what it stores. */
  unknown: html`<b aria-hidden="true" class="board-unknown"></b>`,
};

export type Cell = keyof typeof ICONS;

export interface Stores {
  nodes: string[];
  /** A row has no cell for a node that neither stores its key, nor should. */
  rows: { key: string; cells: Map<string, Cell> }[];
}

/** The ring's cards make the same statements, so the two cannot disagree. */
function cellOf({ role, state, versions }: CopyStatement, { alive }: KeyView): Cell | undefined {
  if (role.is === 'hint') return 'hint';
  if (state === 'unknown') return 'unknown';
  if (state === 'missing') return role.is === 'replica' ? 'empty' : undefined;
  if (state === 'stale') return 'stale';
  if (state === 'concurrent')
    return versions.length < alive.length ? 'lacks a sibling' : 'siblings';
  return versions.every(({ deleted }) => deleted) ? 'deleted' : 'current';
}

export function storesOf(board: Board): Stores {
  const { run } = board.ring;
  const rows = board.keys.map((key) => {
    const view = board.ring.viewOf(key);
    const cells = new Map<string, Cell>();
    for (const copy of view ? copyStatements(run, view) : []) {
      const cell = view && cellOf(copy, view);
      if (cell) cells.set(run.nodeName(copy.node), cell);
    }
    return { key, cells };
  });
  const members = new Set(board.members);
  const isShown = (name: string): boolean =>
    (members.size <= SMALL_RING && members.has(name)) || rows.some(({ cells }) => cells.has(name));
  const names = run.snap?.ring.nodes.map(({ name }) => name) ?? [];
  return { nodes: names.filter(isShown), rows };
}

export function storesTable(board: Board): TemplateResult {
  const { run, ui } = board.ring;
  const { nodes, rows } = storesOf(board);
  const labels = keyLabels(run, board.keys);
  const heading = (name: string) => {
    const index = run.nodeIndex(name);
    const isOpen = ui.selection.node === index;
    const { state } = run.snap?.state.nodes[name] ?? {};
    const mark = state ? state === 'crashed' && markIcon('down') : ICONS.unknown;
    return html`<th scope="col"><button aria-pressed=${isOpen} aria-label="Inside ${name}"
      @click=${() => board.openNode(isOpen ? -1 : index)}
      >${nodeTag(run, name)}${mark || nothing}</button></th>`;
  };
  const cell = (state?: Cell) =>
    html`<td>${state ? html`${ICONS[state]}<span class="unseen">${state}</span>` : nothing}</td>`;
  const row = ({ key, cells }: Stores['rows'][number]) => {
    const isSelected = key === ui.selection.key;
    return html`<tr class=${isSelected ? 'is-selected' : ''} @click=${() => board.showKey(key)}>
      <th scope="row"><button translate="no" aria-pressed=${isSelected}>${labels.get(key)}</button></th>
      ${nodes.map((name) => cell(cells.get(name)))}</tr>`;
  };
  const used = new Set(rows.flatMap(({ cells }) => [...cells.values()]));
  const legend = (Object.keys(ICONS) as Cell[]).filter((state) => used.has(state));
  const bars = barRows(board, nodes);
  const counts = barRowsOf(board, nodes).flatMap((one) => one.bars.map(({ count = 0 }) => count));
  const hasLongCounts = counts.some((count) => count >= 100) || Boolean(board.ring.batches?.reads);
  const narrowMax = board.showsData ? BARS_NARROW_MAX - Number(hasLongCounts) : NARROW_MAX;
  // A phone has room for only two rows below the controls for many keys.
  const hasBarsFirst = ui.isPhone && board.showsData;
  return html`<section class="board-panel">
    <h2 id="board-stores" class=${hasBarsFirst ? 'unseen' : ''}>Who stores what</h2>
    <div class="board-scroll"><table aria-labelledby="board-stores"
        class="board-stores ${nodes.length > narrowMax ? 'is-wide' : ''}" .style=${`--nodes:${nodes.length}`}>
      <thead><tr><th scope="col"><span class="unseen">Key</span></th>${nodes.map(heading)}</tr></thead>
      <tbody>${hasBarsFirst ? bars : nothing}${repeat(rows, ({ key }) => key, row)}${hasBarsFirst ? nothing : bars}</tbody></table></div>
    <ul class="board-legend" aria-hidden="true"
      >${legend.map((state) => html`<li>${ICONS[state]} ${state}</li>`)}</ul>
    ${dotsKey(board)}</section>`;
}
