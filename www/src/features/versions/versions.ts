/**
 * Where the versions of a key come from: left to right is who knew what, and an arrow goes from a
 * version to the one that supersedes it. The engine says what covers what.
 */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { createRef, type Ref, ref } from 'lit/directives/ref.js';
import type { Snapshot } from '../../engine/protocol';
import type { Lineage, Version } from '../../engine/types';
import type { App } from '../../state/app';
import { CartChoice } from '../../state/cart-choice';
import { tied } from '../../state/content/format';
import { lessonLook } from '../../state/lesson-look';
import { isOfWorkload } from '../../state/request-names';
import { isShop } from '../../state/shop/scenario';
import { hasWorkload } from '../../state/shop/traffic';
import { clockText, count, merged, seconds } from '../../state/text';
import { actorNote } from '../../ui/actor-note';
import { clockColumns, content } from '../../ui/cards';
import { markIcon } from '../../ui/marks';
import { cartBarStyles, withCartBar } from '../../ui/shop/cart-bar';
import { Still } from '../../ui/shop/still';
import { textScale } from '../../ui/text-scale';
import { tintOf } from '../../ui/tint';
import { type Arrangement, arrange, CARD_WIDTH, pathOf } from '../../ui/version-graph';
import type { MakeView, View } from '../../ui/view';
import { changesOf, resurfacedIn } from './changes';
import { type Card, withStored } from './stored';
import styles from './versions.css?inline';

type Deps = Pick<App, 'run' | 'ui' | 'guide' | 'playback'>;

/** The height of a card that has not been measured yet. */
const CARD_PX = 120;
/** What a card needs, and room for its arrow. */
const WIDE_PX = 168;
const NARROW_PX = 116;
/** Where three cards share a column, they are wider and so less tall. */
const CROWDED_PX = 210;
/** So many pixels to the left are a card that somebody may not know of. */
const OLDER_PX = 12;
/** A longer value wraps anywhere, because an element for each item would slow the page down. */
const LIST_CHARS_MAX = 200;

/** Lets a list such as `milk,eggs,tea` wrap between its items, without changing its text. */
const wrappingAtCommas = (value: unknown): unknown =>
  typeof value === 'string' && value.length <= LIST_CHARS_MAX
    ? value.split(/(?<=,)(?=\S)/).map((item) => html`${item}<wbr />`)
    : value;

class Versions implements View {
  #app: Deps;
  readonly styles = styles + cartBarStyles;
  readonly #cart: CartChoice;
  readonly #still: Still<Snapshot['answers']>;
  #box: Ref<HTMLElement> = createRef();
  /** What the box showed last: something newer scrolls into sight. */
  #shown = '';
  #size = new ResizeObserver(() => this.#toNewest());
  #watched: HTMLElement | null = null;
  #hasOlder = false;
  /** The measured height of each card. */
  #heights: number[] = [];
  #cached: { input: string; arrangement: Arrangement } | null = null;

  constructor(app: Deps) {
    this.#app = app;
    this.#cart = new CartChoice(app);
    this.#still = new Still(app);
  }

  get #isNarrow(): boolean {
    return this.#app.ui.width < 860;
  }

  rendered(): void {
    const box = this.#box.value ?? null;
    const newest = `${this.#key} ${this.#made.at(-1)?.op} ${this.#cached?.arrangement.height}`;
    if (box !== this.#watched) {
      this.#size.disconnect();
      // It also tells once at the beginning.
      if (box) this.#size.observe(box);
      this.#watched = box;
    } else if (newest !== this.#shown) this.#toNewest();
    this.#shown = newest;
    this.#fit();
  }

  stop(): void {
    this.#size.disconnect();
  }

  /** Makes whole columns fill the box, and renders again if a card's height has changed. */
  #fit(): void {
    const box = this.#box.value;
    if (!box) return;
    // `offsetWidth` includes the scrollbar, so the count does not change when one appears.
    const wide = box.querySelector('.crowded') ? CROWDED_PX : WIDE_PX;
    const least = (this.#isNarrow ? NARROW_PX : wide) * textScale();
    const fitting = Math.max(1, Math.floor(box.offsetWidth / least));
    box.style.setProperty('--column', `${box.clientWidth / fitting}px`);
    const heights = [...box.querySelectorAll('li')].map((card) => card.offsetHeight);
    if (`${heights}` === `${this.#heights}`) return;
    this.#heights = heights;
    this.#app.ui.changed();
  }

  #toNewest(): void {
    const box = this.#box.value;
    this.#fit();
    const newest = box?.querySelector<HTMLElement>('li:last-child');
    if (box && newest) box.scrollTo(box.scrollWidth, newest.offsetTop - box.clientHeight / 2);
    this.#look();
  }

  #look = (): void => {
    const hasOlder = (this.#box.value?.scrollLeft ?? 0) > OLDER_PX;
    if (hasOlder === this.#hasOlder) return;
    this.#hasOlder = hasOlder;
    this.#app.ui.changed();
  };

  #back = (): void => {
    const box = this.#box.value;
    box?.scrollBy({ left: -box.clientWidth });
  };

  get #answers(): Snapshot['answers'] {
    const answers = this.#app.run.snap?.answers;
    return this.#still.get(`${answers?.lineage && answers.key?.key}`, () => answers);
  }

  get #told(): Lineage | undefined {
    return this.#answers?.lineage;
  }

  get #made(): Card[] {
    const [made, stored] = [this.#told?.made ?? [], this.#answers?.key];
    return stored && this.#told ? withStored(made, stored) : made;
  }

  get #key(): string {
    return this.#cart.key;
  }

  questions() {
    const stored = hasWorkload(this.#app.run) && { key: ['key', this.#key] as const };
    return { lineage: ['lineage', this.#key] as const, ...stored };
  }

  template(): TemplateResult {
    const made = this.#made;
    const hidden = this.#told?.earlier ?? 0;
    const key = this.#app.run.keyName(this.#key);
    const view = html`<section class="lineage" aria-label="Versions of ${key}">
      <div class="lead"><p>Versions of <code>${key}</code>. <span class="long">An arrow goes
        from a version to the one that supersedes it. ${actorNote(made.map(({ version }) => version[0]))}</span> ${
          hidden ? html`<b>${count(hidden, 'older version')}</b> not drawn.` : nothing
        }</p>
        ${
          this.#hasOlder && made.length
            ? html`<button class="btn" @click=${this.#back}>‹ older</button>`
            : nothing
        }
      </div>
      ${made.length ? this.#scrolled(made) : html`<p class="none">${this.#told && isShop(this.#app.run) ? 'No node stores a version' : 'No version yet'}</p>`}
      ${this.#readResult()}
      </section>`;
    return withCartBar(this.#app, this.#key, view, this.#still.controls());
  }

  /** The newest is in sight; what lies before it is a swipe, or a click, away. */
  #scrolled(made: Card[]): TemplateResult {
    return html`<div class="scrolled" tabindex="0" role="group" aria-label="From old to new"
      ${ref(this.#box)} @scroll=${this.#look}>${this.#graph(made)}</div>`;
  }

  #arrange(made: Card[]): Arrangement {
    const cards = made.map(({ covers }, i) => ({
      supersedes: covers,
      height: this.#heights[i] || CARD_PX,
    }));
    const input = JSON.stringify(cards);
    if (this.#cached?.input !== input) this.#cached = { input, arrangement: arrange(cards) };
    return this.#cached.arrangement;
  }

  #graph(made: Card[]): TemplateResult {
    const { cards, edges, height, ...arrangement } = this.#arrange(made);
    const columns = Math.max(2, arrangement.columns);
    const isCovered = (i: number) =>
      made[i]?.isSuperseded || made.some(({ covers }) => covers.includes(i));
    const inColumn = (column: number) =>
      made.flatMap(({ version }, i) => (cards[i]?.column === column ? version : []));
    // A plain graph writes clocks as the lessons do. Elsewhere the text replaces the bars to save room.
    const isCrowded = cards.some(({ column }) => inColumn(column).length > 2);
    const isLow = this.#isPlain || this.#isNarrow || isCrowded;
    const size = `--columns:${columns};--height:${height}px`;
    const wide = 100 / columns;
    return html`<div class="graph ${isLow ? 'low' : ''} ${isCrowded ? 'crowded' : ''}"
      .style=${size}>
      <svg viewBox="0 0 ${columns} ${height}" preserveAspectRatio="none" aria-hidden="true"
        >${edges.map((edge) => svg`<path d=${pathOf(edge)} vector-effect="non-scaling-stroke" />`)}
      </svg>
      <ol>${made.map((one, i) => {
        const { column = 0, y = 0 } = cards[i] ?? {};
        const at = `left:${column * wide}%;width:${CARD_WIDTH * wide}%;top:${(100 * y) / height}%`;
        const card = this.#card(one, inColumn(column), isLow, isCovered(i));
        return html`<li class=${one.covers.length ? 'after' : ''} .style=${at}>${card}</li>`;
      })}</ol></div>`;
  }

  #card(made: Card, beside: readonly Version[], isLow: boolean, isCovered: boolean) {
    const { op, dot } = made;
    const [version] = made.version;
    const subject =
      op && !isOfWorkload(op) ? ({ tab: 'op', op } as const) : ({ tab: 'key' } as const);
    const show = () => this.#app.ui.select({ ...subject, key: this.#key });
    const isCart = isShop(this.#app.run) && typeof version.value === 'string' && version.value;
    const items = isCart ? merged([version]) : wrappingAtCommas(content(version));
    const value = isCovered && !this.#isPlain ? html`<s>${items}</s>` : items;
    // The highest counters of a dotted clock would suggest an order that does not exist.
    const isDotted = this.#app.run.versioning === 'dotted';
    return html`<button class="card ${isCovered ? 'covered' : 'newest'}" @click=${show}>
      ${this.#author(made)} <span class="val">${value}</span> ${this.#resurfaced(made)}
      ${isDotted ? dot && html`<code>dot ${dot}</code>` : this.#clock(made, beside, isLow)}
      <span class="cf">${this.#origin(made, isCovered)}</span>
      <span class="held">${this.#held(made)}</span></button>`;
  }

  /** In a lesson, a card names the client that wrote it, and what that changed. */
  #author(made: Card): TemplateResult | typeof nothing {
    const client = this.#app.run.snap?.ops.find(({ id }) => id === made.op)?.client;
    if (!client || !lessonLook(this.#app)) return nothing;
    const changes = made.covers.length > 1 ? ['merge'] : changesOf(made, this.#made);
    return html`<span class="author">${client}${changes.length ? ':' : ''} <b>${changes.join(', ')}</b></span>`;
  }

  #resurfaced(made: Card): TemplateResult | typeof nothing {
    const items = lessonLook(this.#app)?.depth === 1 ? resurfacedIn(made, this.#made) : [];
    return items.length
      ? html`<b class="resurfaced">${markIcon('returned')} ${items.join(', ')}: deleted, but back</b>`
      : nothing;
  }

  #origin({ op, at_ms = 0, via, context = null, outcome }: Card, isCovered: boolean): string {
    const alive = this.#answers?.key?.alive.length ?? 0;
    if (!op) return isCovered ? 'Superseded' : alive > 1 ? `One of ${alive} siblings` : 'Current';
    const ending = { ok: '', timeout: ', timed out' }[outcome as string] ?? `, ${outcome}`;
    const route = `via ${via ?? 'no node'}`;
    if (isOfWorkload(op) || isShop(this.#app.run))
      return `Written at ${seconds(at_ms)} s ${route}${ending}`;
    const isPlain = this.#isPlain || this.#app.ui.room?.step;
    if (isPlain) return `Written ${route}, with ${this.#contextText(context)}${ending}`;
    return `${seconds(at_ms)} s: ${op} ${route}, ${context ? `context of ${context}` : 'no context'}${ending}`;
  }

  get #isPlain(): boolean {
    return !this.#app.ui.offers().detail;
  }

  /** The clocks that a write's client had seen, from the request that gave it its context. */
  #contextText(op: string | null): string {
    if (!op) return 'no context';
    const seen = this.#app.run.snap?.state.ops?.[op]?.versions ?? [];
    const highest: Record<string, number> = {};
    for (const [node, counter] of seen.flatMap(({ clock }) => Object.entries(clock))) {
      highest[node] = Math.max(highest[node] ?? 0, counter);
    }
    return seen.length ? `context [${clockText(highest).replaceAll(' ', ', ')}]` : 'a context';
  }

  /** What the latest request returned, if it was a read. */
  #readResult(): TemplateResult | typeof nothing {
    const op = this.#app.run.snap?.ops.find(({ key }) => key === this.#key);
    if (op?.kind !== 'get' || op.outcome !== 'ok') return nothing;
    const values = op.versions.map((one) => html`<b>${content(one)}</b>`);
    // The highest counters say nothing about a dotted version's context.
    const hasContext =
      values.length > 1 && lessonLook(this.#app) && this.#app.run.versioning === 'vector-clock';
    const context = hasContext
      ? html`<span>with the ${tied(this.#contextText(op.id))}</span>`
      : nothing;
    return html`<p class="read-result">${op.client ?? 'A client'} reads
      ${values.length ? count(values.length, 'version') : 'nothing'}
      ${values.length <= 3 ? values : nothing} ${context}</p>`;
  }

  /** Columns to compare; where the cards must be low, the same in letters. */
  #clock(
    { version: [version], dot }: Card,
    beside: readonly Version[],
    isLow: boolean,
  ): TemplateResult {
    const text = clockText(version.clock);
    if (this.#isPlain) return this.#counters(text, dot);
    if (isLow) return html`<code>[${text.replaceAll(' ', ', ')}]</code>`;
    return html`<span class="clock" role="img" aria-label="clock ${text}"
      >${clockColumns(version, beside)}</span>`;
  }

  /** Draws a clock as the figure of lesson 6 does: the coordinator's counter is filled. */
  #counters(text: string, dot: Card['dot']): TemplateResult {
    const counter = (entry: string) => {
      const tint = tintOf(this.#app.run.nodeIndex(entry.slice(0, entry.lastIndexOf(':'))));
      return html`<span class="${tint} ${entry === dot ? 'raised' : ''}">${entry}</span> `;
    };
    return html`<span translate="no" class="counters">${text.split(' ').map(counter)}</span>`;
  }

  #held({ holders }: Card): string {
    const name = (node: number) => this.#app.run.nodeName(node);
    const told = holders.map(({ node, hint_for }) =>
      hint_for === null ? name(node) : `${name(node)} (hint for ${name(hint_for)})`,
    );
    return told.length ? `Stored on ${told.join(', ')}` : 'No longer stored';
  }
}

export const view: MakeView = (app) => new Versions(app);
