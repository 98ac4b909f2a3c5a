/** What people may do with a run, and how the engine's answers come into the page. */

import { Engine, peerWorker } from '../engine/client';
import type { RingLink } from '../engine/link';
import { type CallName, type Calls, type Fatal, MARKS_MAX, type Moved } from '../engine/protocol';
import { type Deed, lastGoodSecond, reportOf } from '../engine/report';
import type { StepKind } from '../engine/types';
import { LOST_KIND } from '../ui/glyphs';
import { Asks } from './asks';
import { Beats } from './beats';
import { CART, firstKey, type ScenarioJson } from './content/scenarios';
import { Guide } from './guide/guide';
import { toDo } from './guide/todo';
import { PageRun } from './lesson-run';
import { Past } from './past';
import { Player } from './player';
import { CALM_MS, restMs } from './rest';
import { type KeptRun, sourceOf } from './runs';
import { reused } from './same';
import { NOTHING, type Selection } from './selection';
import { telling } from './telling';
import { onward } from './ways';

const PULL_MS = 90;
const MARKS_MS = 400;
/** However long an answer takes to make and to draw, at least this share of time is left free. */
const REST = 3;
/** What is within so much real time of the newest event is the same moment to people. */
const MOMENT_S = 0.6;

export class App extends Asks {
  readonly player: Player;
  readonly run = new PageRun(this);
  readonly guide = new Guide(this.run);
  readonly beats = new Beats(this);
  readonly past = new Past(this);
  #engine: Engine;
  #marksFrom = 0;
  /** Changes with each load and each step back: an answer to an older question is dropped. */
  #epoch = 0;
  #pulling: Promise<void> | null = null;
  #again = false;
  #pulledAt = 0;
  #pullTook = 0;
  #changedAt = 0;

  /** With a link: this tab as a node of that ring, and no simulated world. */
  constructor(link: RingLink | null = null, isWhole = true) {
    super(link, isWhole);
    if (!isWhole) this.past.runs.keepNothing();
    this.#engine = this.#newEngine();
    this.player = new Player({
      now: () => this.frame.now,
      until: () => Math.min(this.frame.until, this.run.limit),
      tick: (to) => this.run.tick(to),
      draw: (real) => this.#drawn(real),
      restMs: () => this.#restMs(),
    });
  }

  #newEngine(): Engine {
    const died = (fatal: Fatal, deed: Deed) => this.#died(fatal, deed);
    return this.link ? new Engine(died, peerWorker) : new Engine(died);
  }

  stop(): void {
    this.past.save();
    this.player.stop();
    this.#engine.stop();
  }

  /** What brings the run: whoever acts meanwhile waits for it. */
  open(work: Promise<void>): void {
    this.ready = work;
    // Who waits gets the reason; the page shows it anyhow. An engine that died has its own panel.
    work.catch((error: unknown) => this.fatal || this.say(error));
  }

  // ── when the engine is gone ─────────────────────────────────────────────────────────────────

  #died(fatal: Fatal, deed: Deed): void {
    this.player.playing = false;
    const event = this.frame.nextEvent - 1;
    const told = this.snap?.recent.find((one) => one.id === event)?.text ?? '';
    const { now, digest } = this.frame;
    const good = { at_ms: now, event, told, digest, scenario: this.kept };
    this.fatal = reportOf(fatal, good, deed);
    this.open(Promise.reject(new Error(fatal.message)));
    this.#changed();
  }

  /** Another engine comes to the last good second by itself: same scenario, same moment. */
  recover(): void {
    const { fatal, kept } = this;
    if (!fatal || !kept) return;
    this.#engine = this.#newEngine();
    this.fatal = null;
    this.open(this.#comeBack(kept, fatal.at_ms));
  }

  async #comeBack(kept: string, at_ms: number): Promise<void> {
    const { source } = this;
    await this.load(kept);
    // A change of seed or quorum starts from what was opened, not from what was done since.
    this.source = source;
    await this.seek(lastGoodSecond(at_ms));
  }

  // ── what people do ──────────────────────────────────────────────────────────────────────────

  load(scenario: ScenarioJson | string): Promise<void> {
    const text = typeof scenario === 'string' ? scenario : JSON.stringify(scenario);
    return this.#held(async () => {
      const moved = await this.#engine.call('load', { scenario: text });
      // A lesson's steps begin many runs; they are its own to return to.
      if (text !== this.kept && !this.guide.isLesson) this.past.leave();
      // As the engine has read it: people's JSON has comments.
      await this.#opened(JSON.parse(moved.scenario ?? text) as ScenarioJson, moved);
    });
  }

  /** A run that was left comes back, at its moment. */
  turn(run: KeptRun): Promise<void> {
    return this.#held(async () => {
      const { scenario, given, at_ms, end_ms = at_ms, reading = null } = run;
      const moved = await this.#engine.call('turn', { scenario, given, at_ms: end_ms });
      this.run.offered = reading;
      await this.#opened(sourceOf(run), moved);
      // What had been played beyond its moment is in sight again.
      if (end_ms > at_ms) this.#take(await this.#engine.call('seek', { ms: at_ms }));
      await this.pull();
      this.acted = (JSON.parse(this.kept) as ScenarioJson).script?.length !== 0;
    });
  }

  async #opened(source: ScenarioJson, moved: Moved): Promise<void> {
    this.source = source;
    this.#forget();
    // A script is an act: what it does is worth more than what to try.
    this.acted = this.isScripted;
    this.#take(moved);
    // What it is about is in sight from the first moment on.
    const key = firstKey(source);
    if (key) this.selection = { ...NOTHING, tab: 'key', key };
    await this.pull();
    await this.guide.opened(this.source);
    this.dispatchEvent(new Event('opened'));
  }

  /** Becomes a node of the real ring; answers with its name. */
  async join(prefer: string): Promise<string> {
    const { link } = this;
    if (!link) throw new Error('There is no ring to join.');
    const moved = await this.#engine.call('join', { link, prefer });
    this.#forget();
    this.#take(moved);
    // A second here is a second there: real time has no other speed.
    this.player.rate = 1000;
    await this.pull();
    this.dispatchEvent(new Event('opened'));
    this.play();
    return moved.name;
  }

  /** Leaves the real ring for good. */
  async leave(): Promise<void> {
    this.#take(await this.#engine.call('leave', {}));
    await this.pull();
  }

  /** Takes a node out of the real ring that will not come back. */
  async remove(name: string): Promise<void> {
    this.#take(await this.#engine.call('remove', { name }));
    await this.pull();
  }

  /** Ends this node's life in the tab, without the ring being told. */
  async close(forgets = false): Promise<void> {
    await this.#engine.call('close', { forgets });
  }

  async command(command: object | string): Promise<string> {
    const json = typeof command === 'string' ? command : JSON.stringify(command);
    // Who acts makes what was to come another beat.
    this.beats.interrupt();
    const old = this.past.parting();
    const { nextEvent } = this.frame;
    const moved = await this.#engine.call('command', { json });
    this.acted = true;
    this.#take(moved);
    this.guide.acted();
    await this.pull();
    const act = this.marks.find((event) => event.id >= nextEvent && event.notable);
    this.past.acted(old, act?.text ?? 'your act');
    return moved.name;
  }

  /** A command from a click: a refusal is a sentence on the page. */
  async act(command: object): Promise<string> {
    try {
      this.notice = '';
      return await this.command(command);
    } catch (error) {
      this.say(error);
      return '';
    }
  }

  async step(kind: StepKind = this.stepBy): Promise<boolean> {
    await this.#stand();
    const moved = await this.#engine.call('step', { by: kind });
    this.#take(moved);
    await this.pull();
    return moved.moved;
  }

  /** To the marker before this moment, or on until something worth a mark happens. */
  async marker(way: -1 | 1): Promise<void> {
    await this.#stand();
    await this.pull();
    const { now, nextEvent } = this.frame;
    if (way > 0) {
      this.#take(await this.#engine.call('next', { from: nextEvent }));
      await this.pull();
      return;
    }
    const before = this.marks.findLast((event) => event.notable && event.at_ms < now - 1e-6);
    await this.seek(before?.at_ms ?? 0);
  }

  async back(): Promise<void> {
    await this.#stand();
    this.#take(await this.#engine.call('back', {}));
    await this.pull();
  }

  /** Nothing moves any more, and no beat is under way. */
  #stand(): Promise<void> {
    this.beats.stop();
    return this.player.pause();
  }

  seek(ms: number): Promise<void> {
    this.beats.stop();
    return this.goTo(ms);
  }

  /** The same, also in the middle of a beat. */
  goTo(ms: number): Promise<void> {
    return this.#held(async () => {
      this.#take(await this.#engine.call('seek', { ms: Math.max(0, ms) }));
      await this.pull();
    });
  }

  /** What the button Next does: in a lesson it begins, or finishes, the lesson's next step. */
  async pressNext(): Promise<void> {
    if (this.beats.isGoing) await this.pause();
    else if (this.guide.isLesson) await onward(this);
    else await this.next();
  }

  /** One beat further; while one passes, to its end. False when nothing is to come. */
  next(): Promise<boolean> {
    return this.beats.next();
  }

  play(): void {
    if (this.fatal) return;
    this.beats.stop();
    this.player.play();
    this.#changed();
  }

  async pause(): Promise<void> {
    this.run.going.stop();
    await this.#stand();
    await this.pull();
  }

  /** On as people like this run: beat by beat, or at the fixed speed. */
  go(): void {
    if (this.beats.isChosen) void this.beats.go().catch((error: unknown) => this.say(error));
    else this.play();
  }

  setRate(rate: number): void {
    this.player.rate = rate;
    this.beats.isChosen = false;
    this.#changed();
  }

  select(change: Partial<Selection>): void {
    this.selection = { ...this.selection, event: null, message: -1, ...change };
    // An answer is about what was chosen, and leads from event to event.
    if (!('event' in change)) this.why = null;
    void this.pull();
    this.#changed();
  }

  unselect(): void {
    this.select(NOTHING);
  }

  showView(id: string): void {
    this.view = id;
    this.#changed();
  }

  async showEvent(id: number): Promise<void> {
    const event = await this.past.event(id);
    if (event) this.select({ event });
  }

  changed(): void {
    this.#changed();
  }

  ask<K extends CallName>(call: K, args: Calls[K]['in']): Promise<Calls[K]['out']> {
    return this.#engine.call(call, args);
  }

  get progress() {
    return toDo(this.guide);
  }

  /** The sentence under the ring: the text of the event that tells most of this moment. */
  sentence(): string {
    if (this.beats.text) return this.beats.text;
    const moment = Math.max(20, Math.min(2000, this.player.rate * MOMENT_S));
    return telling(this.marks, moment)?.text ?? '';
  }

  // ── the engine's answers ────────────────────────────────────────────────────────────────────

  /** Time stands still meanwhile, and then goes on as it did, also after a refusal. */
  async #held(work: () => Promise<void>): Promise<void> {
    const playing = this.player.playing;
    await this.player.pause();
    try {
      await work();
    } finally {
      if (playing && !this.fatal) this.player.play();
    }
  }

  #forget(): void {
    this.clear();
    this.#marksFrom = 0;
    this.#epoch += 1;
    this.beats.forget();
    this.past.forget();
  }

  /** Lets time pass to a moment, or to the event that meets a goal. */
  async tick(to: number, until?: string): Promise<Moved> {
    const moved = await this.#engine.call('tick', { to, ...(until && { until }) });
    this.#take(moved);
    return moved;
  }

  #take(moved: Moved): void {
    this.frame.take(moved.frame);
    this.kept = moved.scenario ?? this.kept;
    this.given = moved.given ?? this.given;
    this.past.see(this.frame.now);
    const { frame } = this;
    if (frame.nextEvent < this.#marksFrom) {
      // We went back: what has not happened yet is not in the log.
      this.marks = this.marks.filter((event) => event.id < frame.nextEvent);
      this.#marksFrom = frame.nextEvent;
      this.#epoch += 1;
    }
    for (let i = 0; i < frame.messages; i++) this.#see(frame.kind(i));
    if (frame.lost > 0) this.#see(LOST_KIND);
    if (frame.now >= frame.until && this.player.playing) {
      this.player.playing = false;
      this.#changed();
    }
  }

  #see(kind: number): void {
    if (this.seen.has(kind)) return;
    this.seen.add(kind);
    this.#changed();
  }

  /** Time passes, and nothing but gossip does. */
  get isCalm(): boolean {
    return this.#restMs() === CALM_MS;
  }

  #restMs(): number {
    const { snap, frame, player } = this;
    const isTold = snap?.revision === frame.revision && frame.nextEvent === this.#marksFrom;
    return restMs({
      playing: player.playing,
      waiting: !this.fatal && (!isTold || this.#pulling !== null),
      sinceChangeMs: performance.now() - this.#changedAt,
      frame,
    });
  }

  #drawn(real: number): void {
    const { snap, frame } = this;
    const passed = real - this.#pulledAt;
    // A large ring's JSON takes long to write, to copy and to draw; its messages go on meanwhile.
    const rest = this.#pullTook * REST;
    const changed = snap && snap.revision !== frame.revision && passed > Math.max(PULL_MS, rest);
    // Gossip alone changes nothing that the JSON shows, and still wants its marks on the timeline.
    const heard = snap && frame.nextEvent !== this.#marksFrom && passed > Math.max(MARKS_MS, rest);
    if ((changed || heard) && !this.#pulling) {
      this.#pulledAt = real;
      void this.pull();
    }
    for (const draw of this.drawers) draw(real);
  }

  /** Pulls the JSON. While one pull is under way, however many more ask, one more follows. */
  pull(): Promise<void> {
    // A view may ask before what was wished for has come.
    if (!this.kept && !this.link) return Promise.resolve();
    if (this.#pulling) {
      this.#again = true;
      return this.#pulling;
    }
    this.#pulling = (async () => {
      do {
        this.#again = false;
        await this.#pullOnce();
      } while (this.#again);
    })()
      .catch((error: unknown) => {
        // An engine that died says so in its own panel.
        if (!this.fatal) this.say(error);
      })
      .finally(() => {
        this.#pulling = null;
      });
    return this.#pulling;
  }

  async #pullOnce(): Promise<void> {
    const keys = new Set([CART, ...(this.snap?.ops.map((op) => op.key) ?? []), ...this.wanted]);
    if (this.selection.key) keys.add(this.selection.key);
    const epoch = this.#epoch;
    const began = performance.now();
    const snap = await this.#engine.call('snapshot', {
      key: this.selection.key,
      node: this.selection.node,
      spots: [...keys].filter((key) => !this.spots.has(key)),
      marksFrom: this.#marksFrom,
      questions: this.questions(),
    });
    if (epoch !== this.#epoch) {
      this.#again = true;
      return;
    }
    snap.ring = reused(this.snap?.ring, snap.ring);
    snap.key = reused(this.snap?.key, snap.key);
    this.snap = snap;
    for (const [key, spot] of Object.entries(snap.spots)) this.spots.set(key, spot);
    // A request that this answer brought has its place in the next, also when time stands still.
    if (snap.ops.some((op) => !this.spots.has(op.key))) this.#again = true;
    this.marks = [...this.marks, ...snap.marks].slice(-MARKS_MAX);
    this.#marksFrom = snap.marksTo;
    this.guide.moved();
    this.#changed();
    this.#pullTook = performance.now() - began;
  }

  #changed(): void {
    this.#changedAt = performance.now();
    // While time moves the next frame is due anyway.
    if (!this.player.playing) this.player.wake();
    this.dispatchEvent(new Event('change'));
  }
}
