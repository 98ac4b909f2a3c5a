/**
 * The ring as tables, parallel to the picture: what is drawn is also written, for whoever reads
 * with ears, fingers, or a search. They are made from the same frame and JSON, at most once a
 * second, so that a reader is not read a moving page.
 */

import { html, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { CartChoice } from '../../state/cart-choice';
import { isShop } from '../../state/shop/scenario';
import { membershipTable } from '../../ui/membership-table';
import { cartBarStyles, withCartBar } from '../../ui/shop/cart-bar';
import { Still } from '../../ui/shop/still';
import type { MakeView, View } from '../../ui/view';
import { cartTable, keyTable } from './keys';
import { messageTable } from './messages';
import { ringTable } from './ring';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback'>;

const PAUSE_MS = 1000;

class Tables implements View {
  readonly styles = cartBarStyles;
  readonly #cart: CartChoice;
  readonly #still: Still<TemplateResult>;
  #app: Deps;
  #made: TemplateResult | null = null;
  /** When the newest came to stand in the page; infinitely late while it is on its way there. */
  #writtenAt = Number.NEGATIVE_INFINITY;
  #madeOf = '';
  #timer = 0;

  constructor(app: Deps) {
    this.#app = app;
    this.#cart = new CartChoice(app);
    this.#still = new Still(app);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = 0;
  }

  /** The page has been drawn: a reader's second counts from here, however long drawing took. */
  rendered(): void {
    if (this.#writtenAt === Number.POSITIVE_INFINITY) this.#writtenAt = performance.now();
  }

  template(): TemplateResult {
    const { run } = this.#app;
    const { key } = this.#cart;
    const tables = isShop(run)
      ? this.#still.get(`${key} ${run.spots.size}`, () => this.#tables(key))
      : this.#fresh();
    const view = html`<section class="tabled whole" aria-label="As tables" tabindex="0">
      ${tables}</section>`;
    return withCartBar(this.#app, key, view, this.#still.controls());
  }

  /** The shop's cart comes first, in a table of its own. */
  #tables(cart?: string): TemplateResult {
    const app = this.#app;
    const tables = html`${cart && cartTable(app, cart)} ${ringTable(app)} ${keyTable(app)}
      ${messageTable(app)} ${membershipTable(app)}`;
    if (cart && !app.run.spots.has(cart)) app.ui.wanted.push(cart);
    if (app.ui.wanted.length) void app.session.pull();
    return tables;
  }

  #fresh(): TemplateResult {
    const { frame, snap } = this.#app.run;
    const of = `${frame.now} ${frame.nextEvent} ${snap?.revision} ${this.#app.run.spots.size}`;
    const wait = this.#writtenAt + PAUSE_MS - performance.now();
    if (this.#made && (of === this.#madeOf || wait > 0)) {
      // What changed meanwhile is written when its second is over, also when time stands still.
      if (of !== this.#madeOf && Number.isFinite(wait)) this.#later(wait);
      return this.#made;
    }
    this.#writtenAt = Number.POSITIVE_INFINITY;
    this.#madeOf = of;
    this.#made = this.#tables();
    return this.#made;
  }

  #later(wait: number): void {
    if (this.#timer) return;
    this.#timer = window.setTimeout(() => {
      this.#timer = 0;
      this.#app.ui.changed();
    }, wait);
  }
}

export const view: MakeView = (app) => new Tables(app);
