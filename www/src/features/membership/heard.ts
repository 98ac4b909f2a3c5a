/**
 * How news of a node spreads. In a large ring the matrix is too wide to read; of one node its own
 * column is enough: who has heard of it, and how long after the first.
 */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { belief, type Named } from '../../ui/membership-table';

type Deps = Pick<App, 'run' | 'ui'>;

/** Nobody reads more names, and the answer would be long. */
const NODES_MAX = 100;

/** What to ask the engine for; nothing where no node is chosen, or too many would answer. */
export const asksWho = ({ ui: { selection }, run: { snap } }: Deps): boolean =>
  selection.node >= 0 && (snap?.ring.nodes.length ?? 0) <= NODES_MAX;

export interface Heard {
  name: string;
  knows: boolean;
  /** After the first that heard; nothing where the log does not tell. */
  after_ms: number | null;
}

/** Those that could have heard of it; `told` has when each did. */
export function heardOf(
  nodes: readonly Named[],
  about: Named,
  told: ReadonlyMap<string, number>,
): Heard[] {
  const first = Math.min(...told.values());
  return nodes
    .filter(([name, { state }]) => name !== about[0] && state === 'up')
    .map((row) => {
      const at = told.get(row[0]);
      const knows = belief(row, about).text !== 'unknown';
      return { name: row[0], knows, after_ms: knows && at !== undefined ? at - first : null };
    });
}

export function heard(app: Deps): TemplateResult | null {
  const state = app.run.snap?.answers?.state;
  const nodes = Object.entries(state?.nodes ?? {});
  const { node } = app.ui.selection;
  const about = nodes.find(([name]) => name === app.run.nodeName(node));
  if (!about) return null;
  const news = app.run.marks.filter(({ kind, peer }) => kind === 'joined' && peer === node);
  const told = new Map(news.map((event) => [app.run.nodeName(event.node ?? -1), event.at_ms]));
  const all = heardOf(nodes, about, told);
  const knowing = all.filter(({ knows }) => knows).length;
  return html`<div class="heard"><h2>${knowing} of ${all.length} nodes know ${about[0]}</h2>
    <ol>${all.map(
      ({ name, knows, after_ms }) => html`<li class=${knows ? 'knows' : ''}><b>${name}</b>
        <small>${knows ? nothing : html`<span class="unseen">has not heard</span>?`}${
          after_ms === null ? nothing : `${(after_ms / 1000).toFixed(1)} s`
        }</small></li>`,
    )}</ol>
    ${told.size ? html`<p>Seconds after the first node heard of it</p>` : nothing}</div>`;
}
