/**
 * Merkle trees: two homes of a key side by side, from the root down to the keys that differ. The
 * same branch has the same place in both trees. The engine compares; this file draws.
 */

import { html, nothing, svg, type TemplateResult } from 'lit';
import type { TreeLevel, TreeSide, Trees, Version } from '../../engine/types';
import type { App } from '../../state/app';
import { CartChoice } from '../../state/cart-choice';
import type { Step } from '../../state/content/format';
import { bytes, count, figure } from '../../state/text';
import { valued } from '../../ui/cards';
import { nodeTag } from '../../ui/node-tag';
import { cartBarStyles, withCartBar } from '../../ui/shop/cart-bar';
import { Still } from '../../ui/shop/still';
import type { MakeView, View } from '../../ui/view';
import styles from './merkle.css?inline';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'guide' | 'playback'>;

/** The hashes of both, nothing where no key is, and whether they are equal. */
type Pair = TreeLevel['hashes'][number];

const LEVELS = ['Roots', 'Branches', 'Leaves'];

/** What the two learn at a level, in a sentence. */
export function told(level: TreeLevel, name: string): string {
  const { hashes, equal_keys } = level;
  const differing = hashes.filter(([, , isEqual]) => !isEqual).length;
  if (hashes.length === 1) {
    if (differing) return 'The roots differ, so at least one key differs.';
    if (equal_keys < 2) return 'The roots are equal, so both replicas hold the same data.';
    return `The roots are equal, so all ${equal_keys} keys match.`;
  }
  const skipped = `${count(equal_keys, 'key')} ${equal_keys === 1 ? 'is' : 'are'} ruled out.`;
  const verb = differing === 1 ? 'differs' : 'differ';
  const differ = `${differing} of ${hashes.length} ${name.toLowerCase()} ${verb}.`;
  return equal_keys ? `${differ} ${skipped}` : differ;
}

/** The whole comparison in a sentence. */
export function verdict({ sides, compared, differing }: Trees): string {
  const [one, other] = sides;
  const full = one.bytes > other.bytes ? one : other;
  if (!differing) return 'Nothing has to be sent.';
  const found = `Comparing ${figure(compared)} hashes finds ${count(differing, 'key')} to send.`;
  return `${found} A full copy would be ${count(full.keys, 'key')}, ${bytes(full.bytes)}.`;
}

class Merkle implements View {
  readonly styles = styles + cartBarStyles;
  readonly #cart: CartChoice;
  readonly #still: Still<Trees | null | undefined>;
  #app: Deps;
  /** So many levels are shown; all of them unless somebody goes down step by step. */
  #depth = Number.POSITIVE_INFINITY;
  /** The lesson's step that `#depth` was last set for. */
  #step: Step | undefined;
  #look: Step['look'];
  /** The snapshot for which a differing key was last searched. */
  #searched: unknown;

  constructor(app: Deps) {
    this.#app = app;
    this.#cart = new CartChoice(app);
    this.#still = new Still(app);
  }

  get #key(): string {
    return this.#cart.key;
  }

  questions() {
    const { node } = this.#app.ui.selection;
    return {
      trees: ['trees', this.#key, node < 0 ? undefined : node] as const,
      key: ['key', this.#key] as const,
    };
  }

  template(): TemplateResult {
    const { run, guide } = this.#app;
    const { answers, node } = run.snap ?? {};
    const trees = this.#still.get(
      `${answers?.trees && answers.key?.key} ${node?.name}`,
      () => answers?.trees,
    );
    const step = guide.isLesson ? guide.step : undefined;
    const look = step && guide.shown?.look;
    if (step !== this.#step || look !== this.#look)
      this.#depth = (look?.depth ?? Number.POSITIVE_INFINITY) + 1;
    this.#step = step;
    this.#look = look;
    const none = trees === null ? 'With one replica of each key, there is nothing to compare.' : '';
    const view = html`<section class="merkle whole" aria-label="Merkle trees" tabindex="0"
      >${trees ? this.#both(trees) : html`<p class="none">${none}</p>`}</section>`;
    return withCartBar(this.#app, this.#key, view, this.#still.controls());
  }

  /** If a lesson names no key, the view moves to a key that differs. */
  rendered(): void {
    const { run, ui, session } = this.#app;
    const { snap } = run;
    const isEqual = snap?.answers?.trees?.differing === 0;
    if (!this.#step || this.#look?.key || !isEqual || snap === this.#searched) return;
    this.#searched = snap;
    const search = async () => {
      const key = await session.ask('difference', { key: '' });
      if (key !== undefined && key !== ui.selection.key) ui.select({ key });
    };
    ui.guard(search());
  }

  #both(trees: Trees): TemplateResult {
    const { levels, keys, partition } = trees;
    const shown = levels.slice(0, this.#depth);
    const isWhole = this.#depth > levels.length || levels.length === 1;
    const buttons = html`<p class="acts">${this.#steps(levels.length)}
      <button class="btn" type="button" @click=${() => this.#next()}
        >Next key that differs</button></p>`;
    // Naming the key would give away where a lesson's descent ends.
    const name = this.#app.run.keyName(this.#key);
    const key = this.#step ? nothing : html`, which holds <code>${name}</code>`;
    return html`<div class="trees">
      <p>Merkle trees of partition ${partition}${key}</p>
      <div class="heads">${trees.sides.map((side) => this.#head(side))}</div>
      ${shown.map((level, i) => this.#level(level, i, levels[i - 1]))}
      ${isWhole && keys.length ? this.#keys(trees) : nothing}
      <p class="verdict" data-announce>${isWhole ? verdict(trees) : nothing}</p>
      ${this.#step && this.#app.ui.offers().leader ? nothing : buttons}</div>`;
  }

  async #next(): Promise<void> {
    const key = await this.#app.session.ask('difference', { key: this.#key });
    if (key === undefined) this.#app.ui.say('No key differs: all replicas agree.');
    else this.#app.ui.select({ tab: 'key', key });
  }

  #head({ node, keys }: TreeSide): TemplateResult {
    const name = this.#app.run.nodeName(node);
    const state = this.#app.run.snap?.state.nodes[name]?.state ?? 'up';
    return html`<p class="who"><b>${nodeTag(this.#app.run, node)}</b>
      <small>${count(keys, 'key')}${state === 'up' ? '' : ` on disk, ${state}`}</small></p>`;
  }

  #steps(levels: number): TemplateResult | typeof nothing {
    if (levels === 1) return nothing;
    const go = (depth: number) => () => {
      this.#depth = depth;
      this.#app.ui.changed();
    };
    return this.#depth > levels
      ? html`<button class="btn" type="button" @click=${go(1)}>Step by step</button>`
      : html`<button class="btn" type="button" @click=${go(this.#depth + 1)}
          >One level down</button>`;
  }

  /** A level of both trees, below the branch that is open in the level above. */
  #level(level: TreeLevel, at: number, above: TreeLevel | undefined): TemplateResult {
    const name = LEVELS[at] ?? '';
    const fan = above ? wedge(above.open ?? 0, above.hashes.length) : nothing;
    const tree = (side: 0 | 1) => html`<div class="tree">${fan}
      <div class="row ${at ? '' : 'root'}" aria-hidden="true">${level.hashes.map((pair, i) =>
        cell(pair, side, i === level.open),
      )}</div></div>`;
    return html`<div class="level">${tree(0)}
      <p><b>${name}</b> <span>${told(level, name)}</span></p>${tree(1)}</div>`;
  }

  #keys({ keys, sides }: Trees): TemplateResult {
    const [left, right] = sides.map(({ node }) => this.#app.run.nodeName(node));
    return html`<table><caption class="unseen">Keys on this leaf that differ</caption>
      <thead class="unseen"><tr><th>${left}</th><th>key</th><th>${right}</th></tr></thead>
      <tbody>${keys.map(({ key, versions }) => {
        const held = (of: Version[]) =>
          html`<td>${of.length ? of.map(valued) : html`<em>missing</em>`}</td>`;
        const show = () => this.#app.ui.select({ tab: 'key', key });
        return html`<tr>${held(versions[0])}
          <th scope="row"><button type="button" @click=${show}
            >${this.#app.run.keyName(key)}</button></th>
          ${held(versions[1])}</tr>`;
      })}</tbody></table>`;
  }
}

/** A branch opens: from its place in the row above to the whole width of the row below. */
const wedge = (open: number, of: number): TemplateResult => {
  // The root is a box in the middle of its row.
  const [from, to] = of === 1 ? [34, 66] : [(open / of) * 100, ((open + 1) / of) * 100];
  return html`<svg class="wedge" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true"
    >${svg`<path d=${`M${from} 0C${from} 6 0 4 0 10H100C100 4 ${to} 6 ${to} 0Z`} />`}</svg>`;
};

const cell = ([left, right, isEqual]: Pair, side: 0 | 1, isOpen: boolean): TemplateResult => {
  const hash = side ? right : left;
  const kind = isEqual ? (hash ? 'equal' : 'empty') : isOpen ? 'open' : 'differs';
  const sign = isEqual ? '=' : '≠';
  return html`<span class=${kind}><i>${sign}</i><code>${hash ?? 'empty'}</code></span>`;
};

export const view: MakeView = (app) => new Merkle(app);
