/** Why a node has no place on a key's preference list: the rule that left it out (§4.3). */

import { html, nothing, type TemplateResult } from 'lit';
import type { KeyView, Ring } from '../../engine/types';

/** Of a larger ring nobody asks about each. */
const SHOWN = 12;

export function whyNot(node: number, { walk }: KeyView, ring: Ring): string {
  const nameOf = (index: number) => ring.nodes[index]?.name ?? '?';
  const name = nameOf(node);
  if (!ring.owners.includes(node)) return `${name} is not a member, so it owns no token.`;
  const skipped = walk.find((step) => step.node === node && step.skip_reason === 'same-zone');
  if (skipped) {
    return `${name} comes next clockwise, but its zone ${ring.nodes[node]?.zone} already has a
      replica. Replicas are spread over as many zones as possible.`;
  }
  const homes = walk.filter((step) => step.place !== undefined && step.place <= ring.n);
  const names = homes.map((step) => nameOf(step.node));
  const listed = [names.slice(0, -1).join(', '), names.at(-1)].filter(Boolean).join(' and ');
  return `${listed} come before ${name}, clockwise from the key, and only the first
    N = ${ring.n} nodes are replicas.`;
}

/** The nodes that have no place, each with its reason behind a click. */
export function outside(view: KeyView, ring: Ring): TemplateResult | typeof nothing {
  const listed = new Set(view.walk.filter((step) => step.place).map((step) => step.node));
  const others = ring.nodes.filter(({ index }) => !listed.has(index)).slice(0, SHOWN);
  if (!others.length) return nothing;
  return html`<section><h3>Not replicas of this key</h3>${others.map(
    ({ index, name }) => html`<details><summary><b>${name}</b> Why not?</summary>
      <p class="note">${whyNot(index, view, ring)}</p></details>`,
  )}</section>`;
}
