/** Time: transport, speed with its scale printed, and the scrubber. */

import { html, nothing, type TemplateResult } from 'lit';
import { createRef, type Ref, ref } from 'lit/directives/ref.js';
import type { HealthSeries, OpView, RunAction, StepKind } from '../../engine/types';
import type { App } from '../../state/app';
import type { Later } from '../../state/past';
import { rateToSlider, sliderToRate } from '../../state/player';
import { isShop, nounOf } from '../../state/shop/scenario';
import { duration, seconds } from '../../state/text';
import { pressNext } from '../../state/ways';
import { inlineGlyph } from '../../ui/glyph-svg';
import { GLYPHS } from '../../ui/glyphs';
import { icon, sign } from '../../ui/sign';
import { ticksOf } from '../../ui/ticks';
import { branches } from './branches';
import {
  axisText,
  type Bar,
  clientMarks,
  faultBars,
  gossipTicks,
  loadBars,
  named,
  recentWindow,
  spanOf,
  type TimeWindow,
  withChanges,
} from './lanes';
import { Scrubber } from './scrubber';
import { rushLegend, seriesLanes } from './series';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'past' | 'guide' | 'going'>;

/** The keys move the playhead by this much in the shop, where single events are too small. */
const KEY_STEP_MS = 1000;
/** Before there is a lane to measure. */
const LANE_PX = 900;
const LETTER_PX = 8.5;
/** Nobody reads thousandths that change faster, and each change is laid out and painted. */
const CLOCK_MS = 100;
/**
 * A part of the lanes that is hardly seen. While only gossip passes, clock and playhead wait for so
 * much: each write wakes the whole page, and a calm ring is to rest it.
 */
const HARDLY = 1 / 400;
/** Across the lanes. */
const HEAD_STEPS = 2000;
const STEPS: readonly StepKind[] = ['event', 'message', 'round'];

const pointer = (kind: OpView['kind']) => {
  const glyph = GLYPHS[kind === 'get' ? 3 : 0];
  return glyph ? inlineGlyph(glyph, { turn: -90 }) : nothing;
};

const iconButton = (name: string, image: Parameters<typeof icon>[0], act: () => void) =>
  html`<button class="icon" aria-label=${name} title=${name} @click=${act}>${icon(image)}</button>`;

export class TimeBar {
  #app: Deps;
  #clock: Ref<HTMLElement> = createRef();
  #head: Ref<HTMLElement> = createRef();
  #tracks: Ref<HTMLElement> = createRef();
  #window: TimeWindow = { from: 0, span: 0 };
  /** Whether the shop's timeline shows the whole run instead of about a minute. */
  #isWhole = false;
  #scrubber: Scrubber;
  /** How far this run and its other futures have been played, beyond the present. */
  #reach = 0;
  #drawnAt = 0;
  /** How wide the lanes are: asked for in the midst of a render it would cost a layout. */
  #wide = LANE_PX;
  #watched: HTMLElement | null = null;
  #watch = new ResizeObserver(([lanes]) => this.#resized(lanes?.contentRect.width ?? 0));
  #placed = '';
  /** The moment that the clock shows, and when it was written. */
  #told = Number.NaN;
  #toldAt = 0;
  #grownAt = 0;
  /** Whether the speed, the single steps and the lanes of checks and gossip are shown. */
  #hasDetails = false;

  constructor(app: Deps) {
    this.#app = app;
    this.#scrubber = new Scrubber(app);
    app.playback.drawers.add((real) => this.#draw(real));
  }

  get #span(): number {
    return this.#window.span;
  }

  #fittingWindow(): TimeWindow {
    const { run } = this.#app;
    if (this.#scrubber.window) return this.#scrubber.window;
    if (isShop(run) && !this.#isWhole) return recentWindow(run.frame.now, this.#window);
    const span = spanOf(Math.max(run.frame.now, this.#reach));
    return span === this.#span && this.#window.from === 0 ? this.#window : { from: 0, span };
  }

  /** Clock and playhead move outside of the page's own renders. */
  #draw(real: number): void {
    // Learn shows no time bar.
    if (!this.#clock.value && !this.#head.value) return;
    const { now } = this.#app.run.frame;
    if (Math.abs(now - this.#told) < this.#span * HARDLY && this.#app.playback.isCalm) return;
    this.#place(this.#span ? Math.max(0, Math.min(1, (now - this.#window.from) / this.#span)) : 0);
    this.#tell(now, real);
    this.#grow(now);
  }

  /** By a transform of a layer of its own, as nothing else is laid out or painted for that; and
   * in steps of about half a pixel, as it would be made for nothing between them. */
  #place(share: number): void {
    const head = this.#head.value;
    const to = `translateX(${Math.round(share * HEAD_STEPS) / (HEAD_STEPS / 100)}cqw)`;
    if (!head || to === this.#placed) return;
    head.style.transform = to;
    this.#placed = to;
  }

  #tell(now: number, real: number): void {
    const clock = this.#clock.value;
    const isSoon = this.#app.playback.player.playing && real - this.#toldAt < CLOCK_MS;
    if (!clock || now === this.#told || isSoon) return;
    clock.textContent = this.#isFine ? seconds(now) : (Math.floor(now / 100) / 10).toFixed(1);
    this.#told = now;
    this.#toldAt = real;
  }

  /** Whether the clock shows milliseconds. At real time nobody could read them. */
  get #isFine(): boolean {
    return !isShop(this.#app.run) || this.#hasDetails;
  }

  /** Open bars grow with the playhead: drawn anew when a person would see the gap. */
  #grow(now: number): void {
    const gap = Math.abs(now - this.#drawnAt) > this.#span / 250;
    const real = performance.now();
    const fits = this.#fittingWindow() === this.#window;
    if (!this.#app.run.snap || (!gap && fits) || real - this.#grownAt < 80) return;
    this.#grownAt = real;
    this.#app.ui.changed();
  }

  template(isBrief = false): TemplateResult {
    const isFolded = isBrief && !this.#hasDetails;
    const toggle = () => {
      this.#hasDetails = !this.#hasDetails;
      this.#app.ui.changed();
    };
    const legend = rushLegend(this.#app.run);
    return html`<section class="time ${this.#hasDetails ? 'detailed' : ''} ${isFolded ? 'one-row' : ''}" aria-label="Time">
      <div class="transport" role="toolbar" aria-label="Transport">
        ${this.#buttons()}
        <span translate="no" class="clock-now" role="timer" aria-label="Virtual time"
          ><span ${ref(this.#clock)}>0.000</span><small> s</small></span>
        <button class="quiet time-switch" aria-expanded=${this.#hasDetails} @click=${toggle}
          >${isBrief ? 'Timeline' : html`Speed<span class="long"> and steps</span>`}<i class="caret"></i></button>
        ${this.#hasDetails ? this.#details() : nothing} ${isFolded ? legend : this.#zoom()}
      </div>
      ${this.#lanes()} ${isFolded ? nothing : branches(this.#app, this.#window)}
    </section>`;
  }

  /** After a render, when the lanes may be there, or be others. */
  attach(): void {
    const tracks = this.#tracks.value;
    if (!tracks || tracks === this.#watched) return;
    this.#watch.disconnect();
    this.#watch.observe(tracks);
    this.#watched = tracks;
    // The clock and the playhead are new elements too.
    this.#told = Number.NaN;
    this.#placed = '';
  }

  detach(): void {
    this.#watch.disconnect();
    this.#watched = null;
  }

  #resized(width: number): void {
    this.#wide = width || LANE_PX;
    this.#app.ui.changed();
  }

  toggle(): void {
    const app = this.#app;
    if (this.isPlaying) void app.playback.pause();
    else if (!app.going.start()) app.playback.go();
  }

  /** By itself: one beat that somebody asked for ends by itself, and is no playing. */
  get isPlaying(): boolean {
    const { player, beats } = this.#app.playback;
    const { going } = this.#app;
    return going.isOn || beats.isGoing || (player.playing && !beats.isPlaying);
  }

  /** To where the newest beat began, or else to the event before. */
  async #back(): Promise<void> {
    if (!(await this.#app.playback.beats.back())) await this.#app.playback.back();
  }

  faster(factor: number): void {
    const place = rateToSlider(this.#app.playback.player.rate) + Math.log10(factor) / 5;
    this.#app.playback.setRate(sliderToRate(place));
  }

  #buttons(): TemplateResult {
    const app = this.#app;
    const { guard } = app.ui;
    const toggle = () => this.toggle();
    if (isShop(app.run)) {
      return html`<button class="nextb" @click=${toggle}>${this.isPlaying ? 'Pause' : 'Play'}</button>`;
    }
    return html`${iconButton('Step back', 'back', () => guard(this.#back()))}
      <button class="nextb" aria-busy=${app.playback.beats.isPlaying}
        title="Next step (Page Down)" @click=${() => guard(pressNext(app))}>Next</button>
      ${iconButton(this.isPlaying ? 'Pause' : 'Play', this.isPlaying ? 'pause' : 'play', toggle)}`;
  }

  #zoom(): TemplateResult | typeof nothing {
    const { run, ui } = this.#app;
    const isLong = this.#isWhole || this.#window.from > 0 || this.#reach > this.#span;
    const toggle = () => {
      this.#isWhole = !this.#isWhole;
      ui.changed();
    };
    if (!isShop(run) || !isLong) return nothing;
    return html`<button class="quiet time-switch" title="Change what the timeline shows"
      @click=${toggle}>${this.#isWhole ? 'One minute' : 'Whole run'}</button>`;
  }

  #details(): TemplateResult {
    const { ui, playback } = this.#app;
    return html`<div class="time-details">
      ${iconButton('To the start', 'start', () => ui.guard(playback.seek(0)))}
      ${iconButton('Step forward', 'step', () => ui.guard(playback.step()))}
      ${this.#stepSize()} ${this.#speed()}</div>`;
  }

  #stepSize(): TemplateResult {
    const choose = (kind: StepKind) => {
      this.#app.playback.stepBy = kind;
      this.#app.ui.changed();
    };
    return html`<span class="seg step" role="group" aria-label="Step by">
      ${STEPS.map(
        (kind) =>
          html`<button aria-pressed=${this.#app.playback.stepBy === kind}
            @click=${() => choose(kind)}
            >${kind}</button>`,
      )}</span>`;
  }

  #pace(): TemplateResult {
    const { beats } = this.#app.playback;
    const byBeats = () => {
      beats.isChosen = !beats.isChosen;
      this.#app.ui.changed();
    };
    return html`<button class="quiet pace" aria-pressed=${beats.isChosen} @click=${byBeats}
      title="Slow down for requests and faults, and skip idle time">auto speed</button>`;
  }

  #speed(): TemplateResult {
    const { rate } = this.#app.playback.player;
    const scale = duration(rate);
    const set = (e: Event) =>
      this.#app.playback.setRate(sliderToRate(Number((e.target as HTMLInputElement).value) / 1000));
    return html`${isShop(this.#app.run) ? nothing : this.#pace()}<label class="speed"><span>1 s on screen = <b>${scale}</b></span>
      <input type="range" min="0" max="1000" step="1" aria-label="Speed"
        aria-valuetext="1 second on screen is ${scale}"
        .value=${String(Math.round(rateToSlider(rate) * 1000))} @input=${set} /></label>`;
  }

  // ── the scrubber ────────────────────────────────────────────────────────────────────────────

  #lanes(): TemplateResult {
    const { snap, marks, frame } = this.#app.run;
    const { later } = this.#app.past;
    const { futures } = this.#app.past.branches;
    // Each future is on the axis as far as it was played.
    const ends = futures.map(({ to_ms }) => to_ms);
    this.#reach = Math.max(later?.end_ms ?? 0, ...ends);
    this.#window = this.#fittingWindow();
    this.#drawnAt = frame.now;
    const window = this.#window;
    const { from: start, span } = window;
    const percent = (ms: number) => `${((ms / span) * 100).toFixed(3)}%`;
    const at = (ms: number) => `left:${percent(ms - start)}`;
    const clamp = (ms: number) => Math.max(start, Math.min(start + span, ms));
    const bar = (from: number, to: number) =>
      `${at(clamp(from))};width:${percent(clamp(to) - clamp(from))}`;
    const isInSight = ({ from, to }: Bar) => to >= start && from <= start + span;
    const series = this.#series();
    const past =
      snap?.ops.filter((op) => op.started_ms <= frame.now && op.started_ms >= start) ?? [];
    const faults = this.#events(snap?.faults ?? [], frame.now).filter(isInSight);
    const names = ['clients', 'faults', 'checks', 'gossip'];
    const seriesNames = ['requests', `${nounOf(this.#app.run)}s to repair`];
    const clients = clientMarks(past, span, this.#wide / LETTER_PX);
    // What has only just begun is named on the left, or the playhead would stand in its name.
    const flips = (ms: number, i: number) =>
      !this.#app.ui.isPhone &&
      ms > frame.now - span * 0.035 &&
      ms - (clients[i - 1]?.at ?? -span) > span / 12;
    // A screen reader speaks each change of a focused slider.
    const { isPlaying } = this;
    return html`<div class="lanes ${series ? 'has-series' : ''}">
      <div class="names" aria-hidden="true"><span></span>
        ${names.map((name) => html`<span class="name-${name}">${name}</span>`)}
        ${series ? seriesNames.map((name) => html`<span class="series">${name}</span>`) : nothing}</div>
      <div class="tracks" role="slider" tabindex="0" aria-label="Moment" aria-valuemin="0"
        aria-valuemax=${start + span} aria-valuenow=${isPlaying ? 0 : Math.round(frame.now)}
        aria-valuetext=${isPlaying ? 'running' : `${seconds(frame.now)} s`} ${ref(this.#tracks)}
        @pointerdown=${(event: PointerEvent) => this.#scrubber.down(event, window)}
        @pointermove=${this.#scrubber.move} @lostpointercapture=${this.#scrubber.up}
        @keydown=${this.#keys}>
        <div class="lane"></div>
        <div class="lane name-clients">${loadBars(snap?.loads ?? [], frame.now).map(
          (load) => html`<span class="bar-t asking" .style=${bar(load.from, load.to)}
            ><span>${load.text}</span></span>`,
        )}${clients.map(
          (mark, i) => html`<span class="mk one ${flips(mark.at, i) ? 'end' : ''}"
            .style=${at(mark.at)}>${pointer(mark.kind)}<small>${mark.text}</small></span>`,
        )}</div>
        <div class="lane fault-lane">${named(faults, this.#letter).map(
          (
            fault,
          ) => html`<span class="bar-t ${fault.isChange ? 'ring-change' : 'fault'}" .style=${bar(fault.from, fault.to)}
            >${fault.text ? html`<span>${fault.text}</span>` : nothing}</span>`,
        )}</div>
        ${later ? this.#later(later, at, bar) : nothing}
        <div class="lane checks-l">${this.#checks(bar, at)}</div>
        <div class="lane gossip">${gossipTicks(marks, span)
          .filter((ms) => ms >= start)
          .map((ms) => html`<span class="gt" .style=${at(ms)}></span>`)}</div>
        ${series ? seriesLanes(series, window, this.#app.run) : nothing}
        <div class="axis">${ticksOf(span).map(
          (ms) =>
            html`<i .style=${at(start + ms)}><small>${axisText(start + ms, window)}</small></i>`,
        )}</div>
        <div class="head" ${ref(this.#head)}></div>
      </div></div>`;
  }

  /** Returns the series of a run with a workload, and has later snapshots cover the window. */
  #series(): HealthSeries | undefined {
    const { run, ui, session } = this.#app;
    const { from: from_ms, span } = this.#window;
    const wanted = run.snap?.state.load ? { from_ms, to_ms: from_ms + span } : undefined;
    if (wanted?.from_ms !== ui.series?.from_ms || wanted?.to_ms !== ui.series?.to_ms) {
      ui.series = wanted;
      void session.pull();
    }
    return wanted && (run.snap?.series ?? { from_ms, width_ms: 0, samples: [] });
  }

  #events(faults: readonly RunAction[], until: number): Bar[] {
    return withChanges(faultBars(faults, until), this.#app.run.scheduled, until);
  }

  /** How much time a letter is wide. */
  get #letter(): number {
    return (this.#span * LETTER_PX) / this.#wide;
  }

  /** What has been played beyond this moment: it happens again unless somebody acts. */
  #later(
    { ops, faults, end_ms }: Later,
    at: (ms: number) => string,
    bar: (from: number, to: number) => string,
  ): TemplateResult {
    const { now } = this.#app.run.frame;
    const asked = clientMarks(
      ops.filter((op) => op.started_ms > now && op.started_ms < this.#window.from + this.#span),
      this.#span,
      this.#wide / LETTER_PX,
    );
    const end = this.#window.from + this.#span;
    const broken = named(this.#events(faults ?? [], end_ms), this.#letter).filter(
      ({ from, to }) => to > now && from < end,
    );
    return html`<div class="later asked">${asked.map(
      (mark) => html`<span class="mk one" .style=${at(mark.at)}>${pointer(mark.kind)}<small
          >${mark.text}</small></span>`,
    )}</div><div class="later broken fault-lane">${broken.map(
      ({
        from,
        to,
        text,
        isChange,
      }) => html`<span class="bar-t ${isChange ? 'ring-change' : 'fault'}" .style=${bar(Math.max(from, now), to)}
          >${from > now && text ? html`<span>${text}</span>` : nothing}</span>`,
    )}</div><div class="later line"><span .style=${bar(now, end_ms)}></span></div>`;
  }

  /** Grey until the first check is armed. */
  #checks(bar: (from: number, to: number) => string, at: (ms: number) => string) {
    const { snap, frame } = this.#app.run;
    const always = (snap?.state.invariants ?? []).filter((i) => i.class === 'always');
    const since = always.map((i) => i.armed_since_ms).filter((ms) => ms !== undefined);
    const armed = since.length ? Math.min(...since) : frame.now;
    const broken = always.some((i) => !i.ok);
    // A count means violations that the settings allow, such as writes lost from a buffer.
    const isExcused = always.some((i) => i.count);
    const kind = broken ? 'bad' : isExcused ? 'old' : 'ok';
    return html`<span class="bar-t chkbar" .style=${bar(0, Math.min(armed, frame.now))}></span>
      ${
        armed < frame.now
          ? html`<span class="bar-t chkbar ${kind}" .style=${bar(armed, frame.now)}></span>
              <span class="mk cm" .style=${at(armed)}>${sign(kind)}${
                broken ? 'failed' : isExcused ? 'not met' : 'checked'
              }</span>`
          : nothing
      }`;
  }

  #keys = (event: KeyboardEvent): void => {
    const move = event.key === 'ArrowLeft' ? -1 : event.key === 'ArrowRight' ? 1 : 0;
    if (!move) return;
    event.preventDefault();
    const { run, playback, past, ui } = this.#app;
    const end = Math.max(run.frame.now, past.later?.end_ms ?? 0);
    if (isShop(run)) ui.guard(playback.seek(Math.min(run.frame.now + move * KEY_STEP_MS, end)));
    else ui.guard(move < 0 ? playback.back() : playback.step());
  };
}
