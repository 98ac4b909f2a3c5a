/** The view "history": a key's requests over time, and the guarantees that they meet. */

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { createRef, type Ref, ref } from 'lit/directives/ref.js';
import { repeat } from 'lit/directives/repeat.js';
import type { History } from '../../engine/types';
import type { App } from '../../state/app';
import { BY_NUMBER, CartChoice } from '../../state/cart-choice';
import { isShop } from '../../state/shop/scenario';
import { figure } from '../../state/text';
import { cartBarStyles, withCartBar } from '../../ui/shop/cart-bar';
import { Still } from '../../ui/shop/still';
import type { MakeView, View } from '../../ui/view';
import { chart } from './chart';
import styles from './history.css?inline';
import { type Bar, layOut } from './layout';
import { earlier, later, type Position, WINDOW } from './paging';
import { verdict } from './verdict';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'guide' | 'playback'>;

class HistoryView implements View {
  readonly styles = styles + cartBarStyles;
  readonly #cart: CartChoice;
  readonly #still: Still<History | undefined>;
  #box: Ref<HTMLElement> = createRef();
  #position: Position = {};
  /** The index of the selected request. */
  #selected: number | undefined;
  #subject = '';
  #scrolledFor = '';
  /** Whether the view has shown a request of this run. From then on, only the user picks keys. */
  #hasKey = false;

  constructor(private readonly app: Deps) {
    this.#cart = new CartChoice(app);
    this.#still = new Still(app);
    app.ui.on('reset', this.#forget);
  }

  #forget = (): void => {
    [this.#hasKey, this.#subject] = [false, ''];
  };

  stop(): void {
    this.app.ui.off('reset', this.#forget);
  }

  get #key(): string {
    return this.#cart.key;
  }

  get #keys(): string[] {
    return this.app.run.snap?.answers?.historyKeys ?? [];
  }

  get #history(): History | undefined {
    const history = this.app.run.snap?.answers?.history;
    return this.#still.get(`${history?.key}`, () => history);
  }

  questions() {
    const subject = `${this.#key} ${this.app.guide.at}`;
    if (subject !== this.#subject) [this.#position, this.#selected] = [{}, undefined];
    this.#subject = subject;
    const { focus, first } = this.#position;
    return {
      history: ['history', this.#key, WINDOW, focus, first] as const,
      ...(!isShop(this.app.run) && { historyKeys: ['historyKeys'] as const }),
    };
  }

  template(): TemplateResult {
    const history = this.#history;
    if (isShop(this.app.run) && history?.key !== this.#key) {
      const wait = html`<section class="history whole" aria-busy="true"
        ><p class="none">Replaying the run to collect this cart’s requests…</p></section>`;
      return withCartBar(this.app, this.#key, wait);
    }
    const key = history?.key ?? this.#key;
    const name = this.app.run.keyName(key);
    const head = html`<p class="history-head">${this.#menu(key)}</p>`;
    const none = html`${this.#keys.length ? head : nothing}
      <p class="none">No requests for <code>${name}</code> yet</p>`;
    const view = html`<section class="history whole" aria-label="History of ${name}"
      >${history?.total ? this.#content(history) : none}</section>`;
    return withCartBar(this.app, key, view, this.#still.controls());
  }

  /** The key, as a menu if there are others. A lesson chooses the key itself. */
  #menu(shown: string): TemplateResult | typeof nothing {
    const { ui, run } = this.app;
    if (isShop(run)) return nothing;
    const keys = [...new Set([shown, ...this.#keys])].sort(BY_NUMBER);
    if (keys.length === 1 || ui.offers().leader === 'lesson') {
      return html`<span>Key <code>${run.keyName(shown)}</code></span>`;
    }
    const choose = ({ target }: Event) => ui.select({ key: (target as HTMLSelectElement).value });
    const option = (key: string) =>
      html`<option value=${key} .selected=${live(key === this.#key)}
        >${run.keyName(key)}</option>`;
    return html`<label>Key <select @change=${choose}
      >${repeat(keys, String, option)}</select></label>`;
  }

  #content(history: History): TemplateResult {
    const layout = layOut(history);
    const at = (index?: number | null) => layout.bars.find((bar) => bar.index === index);
    const selected =
      at(this.#selected) ??
      layout.bars.findLast(({ request }) => request.violation) ??
      layout.bars.findLast(({ visits }) => visits.length > 0);
    const newer = at(selected?.request.violation?.newer);
    return html`${this.#heading(history)}
      <div class="history-scroll" ${ref(this.#box)} .style=${`--natural:${layout.width}`}
        >${chart(this.app.run, layout, { selected, newer, select: this.#select })}</div>
      ${this.#hasVerdict ? verdict(history, selected?.request) : nothing}`;
  }

  /** In a lesson on another subject, the verdict would be the largest words on the stage. */
  get #hasVerdict(): boolean {
    const { guide, ui } = this.app;
    const shared = ui.room?.step;
    // It would answer the question.
    if (guide.phase === 'asked' || (shared?.question && !shared.explanation)) return false;
    return (
      !(guide.isLesson && !this.app.ui.offers().detail) ||
      /lineariz/i.test(JSON.stringify(guide.steps))
    );
  }

  #heading(history: History): TemplateResult {
    const { key, total, first, requests, previous, next } = history;
    const button = (text: string, to: Position | null) =>
      html`<button class="btn" aria-disabled=${to === null}
        @click=${() => to && this.#moveTo(to)}>${text}</button>`;
    const around = (focus: number | null) => (focus === null ? null : { focus });
    const violations = html`${button('‹ Violation', around(previous))}
      ${button('Violation ›', around(next))}`;
    const hasViolations = Object.values(history.broken).some(Boolean);
    const pages = html`<span class="scale">${figure(first + 1)} to
        ${figure(first + requests.length)} of ${figure(total)} requests</span>
      <span class="pages">${button('‹ Earlier', earlier(history))}
        ${button('Later ›', later(history))}
        ${hasViolations ? violations : nothing}</span>`;
    const hint = html`<span class="scale">time →, not to scale</span>`;
    return html`<div class="history-head">${this.#menu(key)}${total > WINDOW ? pages : hint}</div>`;
  }

  #moveTo(position: Position): void {
    [this.#position, this.#selected] = [position, position.focus];
    this.app.ui.guard(this.app.session.pull().then(this.#still.refresh));
  }

  #select = ({ index }: Bar): void => {
    this.#selected = index;
    this.app.ui.changed();
  };

  rendered(): void {
    if (!isShop(this.app.run)) this.#pickKey();
    this.#scroll();
  }

  /** Starts with the user's key if it has requests, or else with the first that is offered. */
  #pickKey(): void {
    const { ui, guide } = this.app;
    const [history, [best]] = [this.#history, this.#keys];
    if (history?.key !== this.#key || best === undefined) return;
    if (ui.room?.step || (guide.isLesson && guide.shown?.look?.key)) return;
    const isKept = ui.isKeyChosen && (history.total || this.#hasKey);
    this.#hasKey = true;
    if (!isKept) ui.select({ key: best });
  }

  /** Scrolls to the request in focus, or else to the end of the window. */
  #scroll(): void {
    const box = this.#box.value;
    const { first, total, previous } = this.#history ?? {};
    const { focus, first: start } = this.#position;
    const shown = [
      this.#subject,
      first,
      previous,
      focus ?? start ?? total,
      box?.scrollWidth,
    ].join();
    if (!box || shown === this.#scrolledFor) return;
    this.#scrolledFor = shown;
    const bar = box.querySelector('[aria-pressed=true]')?.getBoundingClientRect();
    // In the shop, later requests have often pushed a violation out of sight.
    const hasFocus = focus !== undefined || (isShop(this.app.run) && previous !== null);
    if (!hasFocus || !bar) box.scrollLeft = box.scrollWidth;
    else {
      // Off centre, so that the requests before it are in sight too.
      const { x, y, width, height } = box.getBoundingClientRect();
      box.scrollLeft += bar.x + bar.width / 2 - (x + 0.7 * width);
      box.scrollTop += bar.y + bar.height / 2 - (y + height / 2);
    }
  }
}

export const view: MakeView = (app) => new HistoryView(app);
