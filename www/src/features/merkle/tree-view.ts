/** The view "tree": two replicas descend one small binary Merkle tree, a level at a time. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import {
  type BinaryTree,
  type Branch,
  binaryTree,
  differs,
  LEAVES,
} from '../../../shared/binary-tree.ts';
import type { App } from '../../state/app';
import { CART } from '../../state/content/scenarios';
import { count } from '../../state/text';
import { nodeTag } from '../../ui/node-tag';
import type { MakeView, View } from '../../ui/view';
import styles from './tree-view.css?inline';

type Deps = Pick<App, 'run' | 'ui' | 'guide'>;

const LEAF_DEPTH = Math.log2(LEAVES);
const UNAVAILABLE = html`<p>This view needs two replicas in a ring of up to 12 nodes.</p>`;

class TreeView implements View {
  readonly styles = styles;

  constructor(private readonly app: Deps) {}

  get #key(): string {
    return this.app.ui.selection.key || CART;
  }

  /** The engine chooses two replicas of the key, and prefers two that differ. */
  questions() {
    const { node } = this.app.ui.selection;
    return { trees: ['trees', this.#key, node < 0 ? undefined : node] as const };
  }

  template(): TemplateResult {
    const { run, guide, ui } = this.app;
    const names = (run.snap?.answers?.trees?.sides ?? []).map(({ node }) => run.nodeName(node));
    const [left, right] = names.map((name) => run.snap?.state.nodes[name]?.keys);
    const tree = left && right ? binaryTree([left, right], this.#key) : null;
    const depth = (guide.isLesson ? guide.shown?.look?.depth : ui.room?.step?.depth) ?? LEAF_DEPTH;
    return html`<section class="binary-tree whole" aria-label="A Merkle tree" tabindex="0">
      ${tree ? this.#tree(tree, names, depth) : UNAVAILABLE}
    </section>`;
  }

  #tree({ keys, levels }: BinaryTree, names: string[], depth: number): TemplateResult {
    const [upper = '', lower = ''] = names.map((name) => nodeTag(this.app.run, name));
    const compared = levels
      .slice(0, depth + 1)
      .flat()
      .filter(({ isCompared }) => isCompared);
    const stale = levels[LEAF_DEPTH]?.map(differs) ?? [];
    const isOver = depth >= LEAF_DEPTH || !stale.includes(true);
    const sent = `${stale.filter(Boolean).length} of ${count(keys.length, 'key')} to send`;
    const level = (branches: Branch[], at: number) =>
      html`${at ? edges(branches, at <= depth) : nothing}
        <ol aria-label="Level ${at + 1}">${branches.map((one) => box(one, at <= depth))}</ol>`;
    const key = (name: string, i: number) =>
      html`<li class=${isOver && stale[i] ? 'stale' : ''}>${name.replace(':', ':\u200b')}</li>`;
    return html`<p>Each box has the hash of ${upper} above that of ${lower}</p>
      ${levels.map(level)} <ol class="tree-keys" aria-label="Keys">${keys.map(key)}</ol>
      <p class="tree-total" data-announce>${count(compared.length, 'comparison')}${
        isOver ? html`, <b>${sent}</b>` : ' so far'
      }</p>`;
  }
}

function box(branch: Branch, isReached: boolean): TemplateResult {
  if (!isReached || !branch.isCompared) {
    return html`<li><span class="unvisited"><span class="unseen">not compared</span></span></li>`;
  }
  const [upper, lower] = branch.hashes;
  return html`<li><span class=${differs(branch) ? 'differs' : 'equal'}
    ><code>${upper}</code><b>${differs(branch) ? '≠' : '='}</b><code>${lower}</code></span></li>`;
}

/** The edges from a level up to its parents. Those that the descent follows are thick. */
function edges(branches: readonly Branch[], isReached: boolean): TemplateResult {
  const width = 100 / branches.length;
  return html`<svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true"
    >${branches.map(
      ({ isCompared }, i) => svg`<path class=${isReached && isCompared ? 'followed' : ''}
        d="M${(i - (i % 2) + 1) * width} 0L${(i + 0.5) * width} 10" />`,
    )}</svg>`;
}

export const view: MakeView = (app) => new TreeView(app);
