/**
 * The ring as tables, parallel to the picture: what is drawn is also written, for whoever reads
 * with ears, fingers, or a search. They are made from the same frame and JSON, at most once a
 * second, so that a reader is not read a moving page.
 */

import { html, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { membershipTable } from '../../ui/membership-table';
import type { MakeView, View } from '../../ui/view';
import { keyTable } from './keys';
import { messageTable } from './messages';
import { ringTable } from './ring';

type Deps = Pick<App, 'run' | 'ui' | 'session'>;

const PAUSE_MS = 1000;

class Tables implements View {
  #app: Deps;
  #made: TemplateResult | null = null;
  /** When the newest came to stand in the page; infinitely late while it is on its way there. */
  #writtenAt = Number.NEGATIVE_INFINITY;
  #madeOf = '';
  #timer = 0;

  constructor(app: Deps) {
    this.#app = app;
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
    return html`<section class="tabled whole" aria-label="As tables" tabindex="0">
      ${this.#fresh()}</section>`;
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
    this.#made = html`${ringTable(this.#app)} ${keyTable(this.#app)} ${messageTable(this.#app)}
      ${membershipTable(this.#app)}`;
    if (this.#app.ui.wanted.length) void this.#app.session.pull();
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
