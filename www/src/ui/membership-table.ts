/** Membership: each row believes, each column is whom about; the truth stands in the heads. */

import { html, type TemplateResult } from 'lit';
import { hasLeft } from '../engine/members';
import { MEMBERS_MAX, type RingState } from '../engine/protocol';
import type { App } from '../state/app';
import { headsOf, listOf, ROWS_MAX, table } from './table';

type Deps = Pick<App, 'run'>;

/** Of a wider matrix, which nobody reads, only those who are wrong are listed. */
export function membershipTable(app: Deps): TemplateResult {
  const nodes = namedNodes(app);
  return nodes.length > MEMBERS_MAX ? wrongOnes(app) : matrix(nodes);
}

export type Named = [string, RingState['nodes'][string] & { hasLeft?: boolean }];

/** Returns the nodes by name. One that has left the ring may still be running, or have crashed. */
export function namedNodes({ run: { snap } }: Deps): Named[] {
  if (!snap) return [];
  return Object.entries(snap.state.nodes).map(([name, node]) => [
    name,
    { ...node, hasLeft: hasLeft(snap.ring, name) },
  ]);
}

/** The words, and whether they differ from the truth. */
export function belief(row: Named, about: Named): { text: string; wrong: boolean } {
  const [name, node] = row;
  const [other, truth] = about;
  if (name === other) return { text: 'itself', wrong: false };
  if (node.state === 'crashed') return { text: '–', wrong: false };
  const isGone = truth.hasLeft || truth.state === 'left';
  if (!node.members?.includes(other)) return { text: 'unknown', wrong: !isGone };
  const suspects = node.suspects?.includes(other) ?? false;
  const answers = truth.state === 'up';
  return { text: suspects ? 'suspect' : 'up', wrong: suspects === answers };
}

function matrix(nodes: readonly Named[]): TemplateResult {
  const cell = (row: Named, about: Named) => {
    const { text, wrong } = belief(row, about);
    return html`<td role="cell" data-head=${about[0]} class=${wrong ? 'off-truth' : ''}
      ><span>${text}${wrong ? ', wrong' : ''}</span></td>`;
  };
  const heads = nodes.map(([name, node]) => html`${name}<small> is ${node.state}</small>`);
  return html`<table role="table">
    <caption>Membership: each node’s view (row) of every other node (column)</caption>
    ${headsOf(['Node', ...heads])}
    <tbody role="rowgroup">${nodes.map(
      (row) => html`<tr role="row"><th scope="row" role="rowheader">${row[0]}</th>
        ${nodes.map((about) => cell(row, about))}</tr>`,
    )}</tbody>
  </table>`;
}

function wrongOnes(app: Deps): TemplateResult {
  const beliefs = app.run.snap?.beliefs ?? [];
  const rows = beliefs.slice(0, ROWS_MAX).map((one) => {
    const names = one.by.filter((by) => by.wrong).map((by) => app.run.nodeName(by.node));
    const more = one.wrong - names.length;
    return [
      app.run.nodeName(one.about),
      one.truth,
      one.wrong,
      listOf(names) + (more > 0 ? ` and ${more} more` : ''),
    ];
  });
  const caption = 'Membership: out-of-date views';
  return table(caption, ['Node', 'State', 'Outdated views', 'Held by'], rows, beliefs.length);
}
