/**
 * What else could have happened: the run is played on hundreds of times from this moment, each
 * time with other chance, and asked one question. A dot is one future that ran.
 */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { createRef, type Ref, ref } from 'lit/directives/ref.js';
import { Pool } from '../../engine/pool';
import type { App } from '../../state/app';
import { lineName } from '../../state/branches';
import { CartChoice } from '../../state/cart-choice';
import { CART } from '../../state/content/scenarios';
import { OWN } from '../../state/content/subject';
import { keyOf } from '../../state/key-press';
import { isShop } from '../../state/shop/scenario';
import { duration, seconds } from '../../state/text';
import type { MakeView, View } from '../../ui/view';
import styles from './futures.css?inline';
import { dotsIn, HEAD_PX } from './layout';
import { firstWords, type Plan, sentencesAt, WAITS_MS, type Words, wordsOf } from './questions';
import { askedFrom, chanceOf, expectsOf, future, type Here, hereOf, planOf } from './run';
import { type Known, nextIndex, noiseOf, stepsOf } from './turning';

type Deps = Pick<App, 'run' | 'ui' | 'playback' | 'past' | 'guide'>;

const ID = 'futures';
const RUNS = 400;
/** So many are played between two answers to the page. */
const AT_ONCE = 10;
/** Whoever goes through time is not to be asked at each moment on the way. */
const STILL_MS = 300;
/** So many moments of the past are asked at most. */
const MOMENTS_MAX = 18;
/** Fewer than these are what to look at. */
const RARE = RUNS / 10;
/** Narrower, there is room for the dots alone. */
const WIDE_PX = 620;

/** A moment of the run, and what had just happened. */
interface Moment {
  at_ms: number;
  text: string;
}

class Futures implements View {
  readonly styles = styles;
  #app: Deps;
  #pool = new Pool<number>();
  readonly #first: Words;
  /** What has been asked; another question, moment or run is asked anew. */
  #asked = '';
  #timer: ReturnType<typeof setTimeout> | undefined;
  #here: Here | null = null;
  #plan: Plan | null = null;
  /** By the futures' numbers, from 1. */
  #answers = new Map<number, boolean>();
  #moments: readonly Moment[] = [];
  #known: Known = new Map();
  #isLooking = false;
  #isStopped = false;
  #trouble = '';
  #chosen = 0;
  #drawing: Ref<SVGSVGElement> = createRef();
  #box = { width: 0, height: 0 };
  #size = new ResizeObserver(([box]) => {
    const { width = 0, height = 0 } = box?.contentRect ?? {};
    this.#box = { width, height };
    this.#app.ui.changed();
  });
  #watched: Element | null = null;

  constructor(app: Deps) {
    this.#app = app;
    const first = firstWords(expectsOf(hereOf(app)), new CartChoice(app).key);
    // Shoppers change a cart between a put and a get, so ask about one request.
    this.#first = isShop(app.run) ? { ...first, what: 'put' } : first;
    void app.playback.pause();
  }

  get #words(): Words {
    return wordsOf(this.#app.ui.asked[ID], this.#first);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    this.#pool.cancel();
    this.#size.disconnect();
  }

  rendered(): void {
    const drawing = this.#drawing.value ?? null;
    if (drawing !== this.#watched) {
      this.#size.disconnect();
      if (drawing) this.#size.observe(drawing);
      this.#watched = drawing;
    }
    const { player } = this.#app.playback;
    const { frame, kept, snap } = this.#app.run;
    if (player.playing || snap?.now !== frame.now) return;
    const asked = JSON.stringify([kept, frame.now, this.#words]);
    if (asked === this.#asked) return;
    this.#asked = asked;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#play(), STILL_MS);
  }

  // ── asking ──────────────────────────────────────────────────────────────────────────────────

  async #play(): Promise<void> {
    const app = this.#app;
    const here = hereOf(app);
    const plan = planOf(app, here, this.#words);
    this.#here = here;
    this.#plan = plan;
    this.#answers = new Map();
    this.#known = new Map();
    this.#moments = momentsOf(app, here.now_ms);
    this.#chosen = 0;
    const asked = askedFrom(here, plan);
    const firsts = Array.from({ length: RUNS / AT_ONCE }, (_, i) => 1 + i * AT_ONCE);
    const isOther = () => this.#isStopped || this.#here !== here;
    const trouble = await this.#pool.run(firsts, async (engine, first) => {
      const holds = await engine.call('futures', { ...asked, first, count: AT_ONCE });
      if (isOther()) return;
      for (const [i, one] of holds.entries()) this.#answers.set(first + i, one);
      app.ui.changed();
    });
    if (isOther()) return;
    this.#trouble = trouble;
    this.#chosen = this.#rarer()[0] ?? 1;
    app.ui.changed();
    if (!trouble && this.#moments.length > 1) await this.#look(here, isOther);
  }

  /** The same question from earlier moments. */
  async #look(here: Here, isOther: () => boolean): Promise<void> {
    const known = new Map([[this.#moments.length - 1, this.#told(true).length]]);
    this.#known = known;
    this.#isLooking = true;
    const trouble = await this.#pool.run([0], async (engine) => {
      while (known.size < MOMENTS_MAX) {
        const index = nextIndex(known, this.#moments.length, noiseOf(RUNS));
        const ms = this.#moments[index ?? -1]?.at_ms;
        if (index === null || ms === undefined) return;
        const plan = planOf(this.#app, here, this.#words, ms);
        const asked = { ...askedFrom(here, plan, ms), first: 1, count: RUNS };
        const holds = await engine.call('futures', asked);
        if (isOther()) return;
        known.set(index, holds.filter(Boolean).length);
        this.#app.ui.changed();
      }
    });
    if (isOther()) return;
    this.#isLooking = false;
    // An act may need one that is left out with the others: then there is no such past to ask.
    if (trouble) this.#known = new Map();
    this.#app.ui.changed();
  }

  #told(answer: boolean): number[] {
    const told = [...this.#answers].flatMap(([number, one]) => (one === answer ? number : []));
    return told.sort((a, b) => a - b);
  }

  #rarer(): number[] {
    const [yes, no] = [this.#told(true), this.#told(false)];
    return no.length && (no.length <= yes.length || !yes.length) ? no : yes;
  }

  /** Opens a future as a branch: the run with one line more, where its answer is known. */
  #open = async (number: number): Promise<void> => {
    const [app, here, plan] = [this.#app, this.#here, this.#plan];
    if (!here || !plan || !this.#answers.has(number)) return;
    const scenario = future(here, plan, number);
    app.past.runs.tell(lineName(chanceOf(here, number)), `future ${number}`);
    const { given } = here;
    const name = [here.scenario.title || 'A ring', `future ${number}`].join(', ');
    // An open lesson continues in the future, at the same step. A detour's future is no lesson.
    const { detour } = app.guide;
    const reading = detour ? undefined : (structuredClone(app.guide.reading) ?? undefined);
    const run = { name, scenario: JSON.stringify(scenario), given, at_ms: plan.at_ms, reading };
    try {
      await app.past.return({ ...run, subject: detour ? OWN : app.run.subject });
      app.ui.showView('');
      if (plan.op) app.ui.select({ tab: 'op', op: plan.op, key: this.#words.key });
    } catch (error) {
      app.ui.say(error);
    }
  };

  // ── the question ────────────────────────────────────────────────────────────────────────────

  #change(words: Partial<Words>): void {
    this.#app.ui.asked[ID] = { ...this.#words, ...words };
    this.#app.ui.changed();
  }

  #question(): TemplateResult {
    const { what, key, wait_ms } = this.#words;
    const sentences = sentencesAt(expectsOf(this.#here ?? hereOf(this.#app))).filter(
      ({ id }) => id !== 'fresh' || id === what || !isShop(this.#app.run),
    );
    const chosen = sentences.find(({ id }) => id === what) ?? sentences[0];
    const used = this.#app.run.snap?.ops.map((op) => op.key) ?? [];
    const keys = [...new Set([key, isShop(this.#app.run) ? this.#first.key : CART, ...used])];
    const pick = (
      label: string,
      of: readonly (readonly [string, string])[],
      now: string,
      set: (value: string) => void,
    ) => html`<select aria-label=${label}
      @change=${(event: Event) => set((event.target as HTMLSelectElement).value)}>${of.map(
        ([value, text]) => html`<option value=${value} .selected=${value === now}>${text}</option>`,
      )}</select>`;
    const words: Record<string, () => TemplateResult> = {
      KEY: () =>
        pick(
          'key',
          keys.map((one) => [one, one] as const),
          key,
          (one) => this.#change({ key: one }),
        ),
      WAIT: () =>
        pick(
          'how long',
          WAITS_MS.map((ms) => [String(ms), duration(ms)] as const),
          String(wait_ms),
          (ms) => this.#change({ wait_ms: Number(ms) }),
        ),
    };
    const first = pick(
      'question',
      sentences.map((one) => [one.id, one.first] as const),
      chosen?.id ?? '',
      (id) => this.#change({ what: id }),
    );
    const rest = (chosen?.rest ?? '').split(/\b(KEY|WAIT)\b/);
    return html`<p class="question">${first} ${rest.map((part) => words[part]?.() ?? part)}</p>`;
  }

  // ── drawing ─────────────────────────────────────────────────────────────────────────────────

  template(): TemplateResult {
    const { width, height } = this.#box;
    const isWide = width >= WIDE_PX;
    const left = isWide ? Math.round(width * 0.47) : 0;
    return html`<section class="futures" aria-label="Futures" @keydown=${this.#keys}>
      <div class="lead">${this.#question()}<p class="note" data-announce>${this.#status()}</p>
      </div>
      ${this.#trouble ? html`<p class="why" role="alert">${this.#trouble}</p>` : nothing}
      <svg ${ref(this.#drawing)} role="group" aria-label="One dot for each future"
        @click=${this.#click}>${
          width && this.#here
            ? svg`${isWide ? this.#past(this.#here, left - 24, height) : nothing}
              ${this.#dots(left, width - left, height, isWide)}`
            : nothing
        }</svg>
      ${this.#chosenOne()}</section>`;
  }

  #status(): string {
    const played = this.#answers.size;
    const from = `from ${seconds(this.#here?.now_ms ?? this.#app.run.frame.now)} s on`;
    if (played < RUNS) return this.#trouble ? '' : `Running ${RUNS} futures ${from}…`;
    return `${RUNS} futures ${from}: each has the same past and a different random seed.`;
  }

  #dots(x: number, width: number, height: number, isWide: boolean) {
    const [yes, no] = [this.#told(true), this.#told(false)];
    const { columns, pitch, yes: top, no: below } = dotsIn(width, height, RUNS, yes.length);
    const played = yes.length + no.length;
    const centre = (i: number, from: number) => ({
      x: x + ((i % columns) + 0.5) * pitch,
      y: from + (Math.floor(i / columns) + 0.5) * pitch,
    });
    const dot = (answer: boolean, from: number) => (number: number, i: number) => {
      const at = centre(i, from);
      const isChosen = number === this.#chosen;
      return svg`<g role="button" data-future=${number} tabindex=${isChosen ? 0 : -1}
        class="${answer ? 'yes' : 'no'} ${isChosen ? 'chosen' : ''}"
        aria-label="Future ${number}: ${answer ? 'yes' : 'no'}"
        @focus=${() => this.#choose(number)}>
        <rect x=${at.x - pitch / 2} y=${at.y - pitch / 2} width=${pitch} height=${pitch} />
        ${isChosen ? svg`<circle class="ring" cx=${at.x} cy=${at.y} r=${pitch * 0.48} />` : nothing}
        <circle cx=${at.x} cy=${at.y} r=${pitch * (answer ? 0.3 : 0.27)} /></g>`;
    };
    const head = (count: number, word: string, y: number) => svg`<text class="count" x=${x}
      y=${y - 12}>${count}<tspan class="word" dx="6">${word}${
        played < RUNS ? ` of ${played} so far` : nothing
      }</tspan></text>`;
    const rows = (all: readonly number[], from: number) =>
      Array.from({ length: Math.ceil(all.length / columns) }, (_, i) => from + (i + 0.5) * pitch);
    return svg`${
      isWide
        ? svg`${rows(yes, top).map((y) => this.#ray(x, y, ''))}
          ${rows(no, below).map((y) => this.#ray(x, y, no.length < RARE ? 'rare' : ''))}`
        : nothing
    }
      ${head(yes.length, 'yes', top)} ${head(no.length, 'no', below)}
      ${yes.map(dot(true, top))} ${no.map(dot(false, below))}`;
  }

  /** From now to a row of futures. */
  #ray(x: number, y: number, look: string) {
    const from = x - 66;
    const middle = (from + x) / 2;
    return svg`<path class="ray ${look}"
      d="M${from} ${LINE_Y}C${middle} ${LINE_Y} ${middle} ${y} ${x - 6} ${y}" />`;
  }

  /** The run so far; below, on the same axis, how many say yes from each earlier moment. */
  #past(here: Here, right: number, height: number) {
    const [x0, x1] = [30, right - 42];
    const x = (ms: number) => x0 + (here.now_ms ? ms / here.now_ms : 1) * (x1 - x0);
    const faults =
      this.#app.run.snap?.faults?.filter((fault) => fault.from_ms <= here.now_ms) ?? [];
    const puts = this.#app.run.snap?.ops.filter((op) => op.started_ms <= here.now_ms) ?? [];
    const [top, bottom] = [LINE_Y + 118, height - 26];
    return svg`<g aria-hidden="true">
      <path class="sofar" d="M${x0} ${LINE_Y}H${x1}" />
      ${puts.map((op) => svg`<path class="asked" d="M${x(op.started_ms)} ${LINE_Y}v-12" />`)}
      ${faults.map(
        (one) =>
          svg`<path class="fault" d="M${x(one.from_ms) - 5} ${LINE_Y - 5}l10 10m0 -10l-10 10" />`,
      )}
      <circle class="now" cx=${x1} cy=${LINE_Y} r="5" />
      <text x=${x0} y=${LINE_Y + 24}>the run so far</text>
      <text class="r strong" x=${x1 + 5} y=${LINE_Y + 24}>${seconds(here.now_ms)} s</text>
      ${this.#known.size && bottom - top > 60 ? this.#steps(x, x1, top, bottom) : nothing}</g>`;
  }

  #steps(x: (ms: number) => number, right: number, top: number, bottom: number) {
    const y = (yes: number) => bottom - (yes / RUNS) * (bottom - top);
    const indices = [...this.#known].sort(([a], [b]) => a - b);
    const at = (index: number) => x(this.#moments[index]?.at_ms ?? 0);
    const path = indices
      .map(([index, yes], i) => (i ? `H${at(index)}V${y(yes)}` : `M${at(index)} ${y(yes)}`))
      .join('');
    const [turn] = stepsOf(this.#known, noiseOf(RUNS));
    const here = turn && this.#moments[turn.to];
    const [before, after] = turn ? [this.#known.get(turn.from), this.#known.get(turn.to)] : [];
    const isLate = here !== undefined && x(here.at_ms) > (x(0) + right) / 2;
    const label = (dy: number) => ({
      x: x(here?.at_ms ?? 0) + (isLate ? -8 : 8),
      y: Math.min(bottom - 26, Math.max(top + 22, y(((before ?? 0) + (after ?? 0)) / 2))) + dy,
    });
    return svg`<text class="strong" x=${x(0)} y=${top - 34}>When was this decided?</text>
      <text x=${x(0)} y=${top - 17}>“yes” of ${RUNS}, by starting time</text>
      ${[0, RUNS / 2, RUNS].map(
        (yes) => svg`<path class="grid" d="M${x(0)} ${y(yes)}H${right}" />
          <text class="r" x=${x(0) - 6} y=${y(yes) + 4}>${yes}</text>`,
      )}
      <text class="strong r" x=${right} y=${y(this.#told(true).length) - 8}>${
        this.#told(true).length
      }</text>
      <path class="area" d="${path}V${bottom}H${x(0)}Z" /><path class="steps" d=${path} />
      <text x=${x(0)} y=${bottom + 18}>0</text>
      <text class="r" x=${right} y=${bottom + 18}>${seconds(this.#here?.now_ms ?? 0)} s</text>
      ${
        here
          ? svg`<path class="turn" d="M${x(here.at_ms)} ${LINE_Y}V${bottom}" />
            <text class="strong ${isLate ? 'r' : ''}" x=${label(0).x} y=${label(0).y}
              >${seconds(here.at_ms)} s</text>
            <text class=${isLate ? 'r' : ''} x=${label(0).x} y=${label(16).y}
              >${before} → ${after}</text>`
          : nothing
      }`;
  }

  #turn(): { moment: Moment; before: number; after: number } | null {
    const [turn] = stepsOf(this.#known, noiseOf(RUNS));
    const moment = turn && this.#moments[turn.to];
    if (!moment) return null;
    const count = (index: number) => this.#known.get(index) ?? 0;
    return { moment, before: count(turn.from), after: count(turn.to) };
  }

  /** The future that is chosen, and the moment that decided. */
  #chosenOne(): TemplateResult {
    const answer = this.#answers.get(this.#chosen);
    const turn = this.#turn();
    const isDone = this.#answers.size === RUNS;
    const decided = turn
      ? html`Decided at ${seconds(turn.moment.at_ms)} s: <b>${turn.moment.text}</b>
        Of ${RUNS} futures, ${turn.before} say yes if started before it, and ${turn.after} after.`
      : this.#isLooking
        ? 'Looking for the deciding event…'
        : this.#known.size
          ? 'No single event so far decided the outcome.'
          : '';
    return html`<div class="chosen1"><p>${decided}</p>${
      answer === undefined || !isDone
        ? nothing
        : html`<div class="acts2"><button class="btn" @click=${() => this.#open(this.#chosen)}
            >Open future ${this.#chosen}: ${answer ? 'yes' : 'no'}</button>
          <button class="btn" @click=${this.#next}>Next ${
            this.#answers.get(this.#rarer()[0] ?? 0) ? 'yes' : 'no'
          }</button>
          ${
            turn
              ? html`<button class="btn" @click=${this.#toTurn}>Rewind to before it</button>`
              : nothing
          }</div>`
    }</div>`;
  }

  // ── pointer and keys ────────────────────────────────────────────────────────────────────────

  #choose(number: number): void {
    if (number === this.#chosen) return;
    this.#chosen = number;
    this.#app.ui.changed();
  }

  #click = (event: Event): void => {
    const dot = (event.target as Element).closest<SVGGElement>('[data-future]');
    if (dot) void this.#open(Number(dot.dataset.future));
  };

  /** The next of the answer that is seldom. */
  #next = (): void => {
    const rarer = this.#rarer();
    this.#choose(rarer.find((number) => number > this.#chosen) ?? rarer[0] ?? 1);
  };

  #toTurn = (): void => {
    const turn = this.#turn();
    const { moment } = turn ?? {};
    if (moment) void this.#app.playback.seek(moment.at_ms - BEFORE_MS).catch(this.#app.ui.say);
  };

  #keys = (event: KeyboardEvent): void => {
    const target = event.target as Element;
    if (target.matches('select') || event.ctrlKey || event.metaKey || event.altKey) return;
    const all = [...this.#told(true), ...this.#told(false)];
    const { width, height } = this.#box;
    const left = width >= WIDE_PX ? Math.round(width * 0.47) : 0;
    const { columns } = dotsIn(width - left, height, RUNS, 0);
    const moves: Record<string, number> = {
      ArrowRight: 1,
      ArrowLeft: -1,
      ArrowDown: columns,
      ArrowUp: -columns,
    };
    const isDot = target.closest('[data-future]') !== null;
    const move = isDot ? moves[event.key] : undefined;
    const key = keyOf(event).toLowerCase();
    if (move) {
      const next = all.indexOf(this.#chosen) + move;
      this.#choose(all[Math.max(0, Math.min(all.length - 1, next))] ?? 1);
    } else if (isDot && (key === 'enter' || key === ' ')) void this.#open(this.#chosen);
    else if (key === 'n') this.#next();
    else if (key === 't') this.#toTurn();
    else return;
    event.preventDefault();
    if (isDot) queueMicrotask(() => this.#focus());
  };

  /** The chosen dot, once it is drawn as the one that can be reached. */
  #focus(): void {
    const dot = this.#drawing.value?.querySelector<SVGGElement>(`[data-future="${this.#chosen}"]`);
    dot?.focus();
  }
}

/** Where the run's own line is drawn. */
const LINE_Y = HEAD_PX + 6;
/** So long before a moment the run is seen to come to it. */
const BEFORE_MS = 1;

/** The beginning, each moment at which something worth a sentence happened, and now. */
function momentsOf(app: Deps, now: number): Moment[] {
  const moments: Moment[] = [{ at_ms: 0, text: 'The beginning.' }];
  for (const { notable, at_ms, text } of app.run.marks) {
    if (!notable || at_ms > now) continue;
    const last = moments.at(-1);
    // Of what happened at once the first has led to the others.
    if (last && at_ms > last.at_ms) moments.push({ at_ms, text });
  }
  if ((moments.at(-1)?.at_ms ?? 0) < now) moments.push({ at_ms: now, text: 'Now.' });
  return moments;
}

export const view: MakeView = (app) => new Futures(app);
