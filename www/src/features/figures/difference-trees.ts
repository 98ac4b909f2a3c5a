/** The two trees of the Merkle figure: a small one with every hash, and a large one to descend. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { valueText } from '../../state/text';
import { depthOf, differs, keyOf, leavesOf, type Replica, type Replicas } from './difference-trial';
import { upTo } from './parts';

export const shortHash = ({ hashes }: Replica, branch: number): string =>
  hashes[branch]?.slice(0, 4) ?? '';

const branchesOf = (leaves: number): number[] => upTo(2 * leaves).slice(1);

/** A branch's place in a box of 100 by 100. */
function placeOf(branch: number, leaves: number): [x: number, y: number] {
  const { first, size } = leavesOf(branch, leaves);
  return [((first + size / 2) / leaves) * 100, (depthOf(branch) / depthOf(leaves)) * 100];
}

function styleOf(branch: number, leaves: number): string {
  const [x, y] = placeOf(branch, leaves);
  return `left:${x}%;top:${y}%`;
}

/** Draws the edge from each branch to its parent. */
function edges(leaves: number, lookOf: (branch: number) => string): TemplateResult {
  const edge = (branch: number) =>
    svg`<path class=${lookOf(branch)} d="M${placeOf(branch >> 1, leaves).join()}L${placeOf(branch, leaves).join()}" />`;
  return html`<svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true"
    >${branchesOf(leaves).slice(1).map(edge)}</svg>`;
}

/** A's tree. A changed hash stands below its old value, which B still has. */
export function wholeTree(replicas: Replicas, toggle: (leaf: number) => void): TemplateResult {
  const { leaves, sides } = replicas;
  const [now, before] = sides;
  const lookOf = (branch: number) => (differs(replicas, branch) ? 'unequal' : '');
  const box = (
    branch: number,
  ) => html`<code class=${lookOf(branch)} .style=${styleOf(branch, leaves)}
    >${differs(replicas, branch) ? html`<s>${shortHash(before, branch)}</s>` : nothing}${shortHash(now, branch)}</code>`;
  const cart = (leaf: number) => {
    const value = valueText(now.versions[leaf]?.[0]?.value);
    return html`<button aria-pressed=${differs(replicas, leaves + leaf)}
      aria-label="Change ${keyOf(leaf)}, ${value}" @click=${() => toggle(leaf)}>${value}</button>`;
  };
  return html`<div class="hash-tree small-tree">
    <div class="figure-plot" role="img" aria-label="A Merkle tree with the root ${shortHash(now, 1)}"
      >${edges(leaves, lookOf)}${branchesOf(leaves).map(box)}</div>
    <div class="leaf-carts">${upTo(leaves).map(cart)}</div></div>`;
}

/** The tree as far as the descent to `at` has revealed it. */
export function descentTree(leaves: number, at: number): TemplateResult {
  const isAbove = (upper: number, lower: number) =>
    upper <= lower && lower >> (depthOf(lower) - depthOf(upper)) === upper;
  const lookOf = (branch: number) =>
    isAbove(branch, at) ? 'unequal' : isAbove(at, branch) ? '' : 'ruled-out';
  const SIGNS = { unequal: '≠', 'ruled-out': '=', '': '?' };
  const compared = branchesOf(leaves).filter((branch) => branch === 1 || isAbove(branch >> 1, at));
  // The lowest levels have no room for both children's signs.
  const signed = compared.filter((branch) => leavesOf(branch, leaves).size > 2 || branch === at);
  return html`<div class="figure-plot" aria-hidden="true">${edges(leaves, lookOf)}
      ${signed.map(
        (branch) =>
          html`<b class=${lookOf(branch)} .style=${styleOf(branch, leaves)}>${SIGNS[lookOf(branch)]}</b>`,
      )}</div>
    <div class="leaf-keys" aria-hidden="true"
      >${upTo(leaves).map((leaf) => html`<i class=${lookOf(leaves + leaf)}></i>`)}</div>`;
}
