/** The connection to an engine. It sends calls and keeps the run store up to date. */

import { FrameHead } from '../../pkg/frame.js';
import type { Engine } from '../engine/client';
import type { CallName, Calls, Fatal, Moved } from '../engine/protocol';
import { type Deed, reportOf } from '../engine/report';
import { CART } from './content/scenarios';
import { Emitter } from './emitter';
import type { RunStore } from './run-store';
import { isShop } from './shop/scenario';
import type { UiState } from './ui-state';
import { aboutOf } from './why';

/** The shortest interval between snapshots: if the state changed, and if only the log did. */
const STATE_MS = 90;
const MARKS_MS = 400;
/** The interval is also at least this multiple of the time that the last snapshot took. */
const BACKOFF = 3;

type Connection = Pick<Engine, 'call' | 'stop'>;
export type Connect = (onFatal: (fatal: Fatal, deed: Deed) => void) => Connection;
/** The calls that return a new frame. */
type Move = { [K in CallName]: Calls[K]['out'] extends Moved ? K : never }[CallName];

export class Session extends Emitter<'moved' | 'pulled' | 'crashed'> {
  /** Resolves once there is a run, or rejects with the reason why there is none. */
  ready: Promise<void> = Promise.resolve();
  #engine: Connection;
  #pulling: Promise<void> | null = null;
  #pullAgain = false;
  #pulledAt = 0;
  #pullTook = 0;
  /** The membership changes that the known preference lists take into account. */
  #members = '[]';
  /** Set during a long seek. Other calls wait for it, so that none sees a time on the way. */
  #seeking: Promise<unknown> | null = null;

  constructor(
    private readonly run: RunStore,
    private readonly ui: UiState,
    private readonly connect: Connect,
  ) {
    super();
    this.#engine = connect(this.#crashed);
    ui.on('select', () => void this.pull());
  }

  /** Makes `ready` wait for the work that opens a run. */
  open(work: Promise<void>): void {
    this.ready = work;
    work.catch(this.#report);
  }

  /** Resolves once the page's own opening is over, so that it cannot replace what is opened next. */
  settled(): Promise<void> {
    return this.ready.catch(() => {});
  }

  stop(): void {
    this.#engine.stop();
  }

  /** Replaces a crashed engine with an empty one. */
  reconnect(): void {
    this.#engine = this.connect(this.#crashed);
    this.run.fatal = null;
  }

  ask<K extends CallName>(call: K, args: Calls[K]['in']): Promise<Calls[K]['out']> {
    if (this.#seeking) return this.#seeking.then(() => this.ask(call, args));
    return this.#engine.call(call, args);
  }

  get isSeeking(): boolean {
    return this.#seeking !== null;
  }

  /** Goes to a time, and shows the progress if that takes long. The caller stores the frame. */
  async seek(ms: number): Promise<Moved> {
    while (this.#seeking) await this.#seeking;
    const work = this.#seekInSlices(ms);
    this.#seeking = work
      .catch(() => {})
      .then(() => {
        this.#seeking = null;
        if (this.ui.replay) this.ui.showReplay(null);
      });
    await this.#seeking;
    return work;
  }

  async #seekInSlices(ms: number): Promise<Moved> {
    for (;;) {
      const moved = await this.#engine.call('seek', { ms, isSliced: true });
      if (!moved.isPartial) return moved;
      this.ui.showReplay({ at_ms: moved.frame[FrameHead.Now] ?? 0, to_ms: ms });
    }
  }

  /** Makes a call that changes the run, and stores the resulting frame and snapshot. */
  async move<K extends Move>(call: K, args: Calls[K]['in']): Promise<Moved> {
    const moved = await this.ask(call, args);
    this.take(moved);
    await this.pull();
    return moved;
  }

  take(moved: Moved): void {
    const kinds = this.run.seen.size;
    this.run.takeFrame(moved);
    this.emit('moved');
    if (this.run.seen.size > kinds) this.ui.changed();
  }

  /** Fetches and shows the explanation of `about`, by default of the selection. */
  async askWhy(about = this.#selected(), what = 'did this happen'): Promise<void> {
    const { ui } = this;
    if (!about) return ui.say('There is nothing to explain yet.');
    try {
      const story = await ui.stories?.explain(about);
      // In a busy run, the log's latest events about a key are seldom those that matter.
      const needsEvents = !story || !(isShop(this.run) || 'key' in about);
      const events = needsEvents
        ? await this.ask('why', { about })
        : { sentences: [], cut_short: false };
      ui.why = { about, what, ...events, story };
      ui.changed();
      ui.emit('told');
    } catch (error) {
      ui.say(error);
    }
  }

  #selected() {
    const { snap, marks } = this.run;
    const { selection } = this.ui;
    const nodeIndex = (name: string) => this.run.nodeIndex(name);
    const newestOp = snap?.ops[0]?.id ?? '';
    return aboutOf({ selection, node: snap?.node ?? null, marks, newestOp, nodeIndex });
  }

  /** Whether the snapshot has yet to catch up with the frame. */
  get isBehind(): boolean {
    const { snap, frame, marksFrom, fatal } = this.run;
    const isCurrent = snap?.revision === frame.revision && frame.nextEvent === marksFrom;
    return !fatal && (!isCurrent || this.#pulling !== null);
  }

  /** Fetches a snapshot if one is due. Called on every animation frame. */
  refresh(realMs: number): void {
    const { snap, frame } = this.run;
    if (!snap || this.#pulling || !this.isBehind) return;
    const interval = snap.revision === frame.revision ? MARKS_MS : STATE_MS;
    if (realMs - this.#pulledAt <= Math.max(interval, this.#pullTook * BACKOFF)) return;
    this.#pulledAt = realMs;
    void this.pull();
  }

  /** Fetches a snapshot. All requests made in the meantime share one further fetch. */
  pull(): Promise<void> {
    // A view may ask before the first run is open.
    if (!this.run.kept) return Promise.resolve();
    this.#pullAgain = true;
    this.#pulling ??= this.#pullUntilCurrent()
      .catch(this.#report)
      .finally(() => {
        this.#pulling = null;
      });
    return this.#pulling;
  }

  async #pullUntilCurrent(): Promise<void> {
    while (this.#pullAgain) {
      this.#pullAgain = false;
      if (!(await this.#pullOnce())) this.#pullAgain = true;
    }
  }

  /** Returns false if the snapshot was obsolete, or names a key whose position is unknown. */
  async #pullOnce(): Promise<boolean> {
    const { run, ui } = this;
    const { epoch, marksFrom } = run;
    const { key, node } = ui.selection;
    const keys = new Set([CART, ...(run.snap?.ops.map((op) => op.key) ?? []), ...ui.wanted]);
    if (key) keys.add(key);
    // A join or a removal changes the preference lists of the keys that are known already.
    const members = JSON.stringify(run.snap?.ring.changes ?? []);
    const outdated = members === this.#members ? [] : run.spots.keys();
    const spots = [...outdated, ...[...keys].filter((one) => !run.spots.has(one))];
    const began = performance.now();
    const questions = ui.questions();
    const { series } = ui;
    const snap = await this.ask('snapshot', { key, node, spots, marksFrom, questions, series });
    if (epoch !== run.epoch) return false;
    run.takeSnapshot(snap);
    this.#members = members;
    this.emit('pulled');
    ui.changed();
    this.#pullTook = performance.now() - began;
    return (
      members === JSON.stringify(snap.ring.changes ?? []) &&
      snap.ops.every((op) => run.spots.has(op.key))
    );
  }

  /** A crash has a panel of its own, so it needs no notice. */
  #report = (error: unknown): void => {
    if (!this.run.fatal) this.ui.say(error);
  };

  #crashed = (fatal: Fatal, deed: Deed): void => {
    const { frame, snap, kept } = this.run;
    const event = frame.nextEvent - 1;
    const told = snap?.recent?.find((one) => one.id === event)?.text ?? '';
    const lastGood = { at_ms: frame.now, event, told, digest: frame.digest, scenario: kept };
    this.run.fatal = reportOf(fatal, lastGood, deed);
    this.open(Promise.reject(new Error(fatal.message)));
    this.emit('crashed');
    this.ui.changed();
  };
}
