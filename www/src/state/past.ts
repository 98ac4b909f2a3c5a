/**
 * Nothing is lost: what was played stays in sight after somebody went back, and whoever acts in
 * the past, or opens another run, can return to the one before.
 */

import type { Snapshot } from '../engine/protocol';
import type { App } from './app';
import { type Branches, branchesOf, lineName } from './branches';
import type { ScenarioJson } from './content/scenarios';
import type { Reading } from './guide/reading';
import { type KeptRun, Runs } from './runs';
import { changedSettings } from './settings';
import { isShop } from './shop/scenario';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'excursions' | 'guide'>;

/** What has been played beyond the present, and happens again unless somebody acts. */
export interface Later extends Pick<Snapshot, 'ops' | 'faults'> {
  end_ms: number;
  /** What the reader had come to by then. */
  reading: Reading | null;
}

/** An act without what the log explains of it. */
const inShort = (text: string): string =>
  text.replace(/(\. |, with(out a| the) context).*$|\.$/, '');

const newId = (): string => Math.random().toString(36).slice(2, 10);

export class Past {
  readonly runs = new Runs();
  later: Later | null = null;
  /** Called just before another run takes the place of the one in view. */
  onLeave: () => void = () => {};
  #app: Deps;
  #restore: (run: KeptRun) => Promise<unknown>;
  /** Of the run in view. */
  #id = newId();
  /** Where time stood before it moved. */
  #before = 0;
  /** Of which runs they were found: they change when somebody acts, and not with each frame. */
  #branches: { left: readonly KeptRun[]; kept: string; found: Branches } | null = null;

  constructor(app: Deps, restore: (run: KeptRun) => Promise<unknown>) {
    this.#app = app;
    this.#restore = restore;
    if (!app.ui.isWhole) this.runs.keepNothing();
    app.session.on('moved', () => app.run.isFork || this.#see(app.run.frame.now));
    app.ui.on('reset', () => this.forget());
    app.ui.on('replacing', () => {
      // A lesson loads many runs and keeps its own history of them.
      if (!app.guide.isLesson) this.leave();
    });
  }

  /** Identifies the run in view in the browser's history. */
  get id(): string {
    return this.#id;
  }

  /** The runs that were left: other futures of this one, and all others. */
  get branches(): Branches {
    const { left, acts } = this.runs;
    const { kept } = this.#app.run;
    if (this.#branches?.left !== left || this.#branches.kept !== kept) {
      this.#branches = { left, kept, found: branchesOf(left, kept, acts) };
    }
    return this.#branches.found;
  }

  /** Another run begins. */
  forget(): void {
    this.later = null;
    this.#before = 0;
  }

  /** Time has moved to here. */
  #see(now: number): void {
    const { snap } = this.#app.run;
    if (snap && !snap.isFork && now < this.#before && this.#before > (this.later?.end_ms ?? 0)) {
      const reading = structuredClone(this.#app.guide.reading);
      this.later = { end_ms: this.#before, ops: snap.ops, faults: snap.faults, reading };
    }
    this.#before = now;
    if (this.later && now >= this.later.end_ms) this.later = null;
  }

  /** Gives the run in view a new id, or that of the run which it continues. */
  identify(resumed?: KeptRun): void {
    this.#id = resumed?.id ?? newId();
    const same = this.runs.left.find(({ scenario }) => scenario === resumed?.scenario);
    if (same) this.runs.drop(same);
  }

  /** The run in view, or null before the first one has opened. */
  get here(): KeptRun | null {
    const { kept, given, subject } = this.#app.run;
    const { guide } = this.#app;
    if (!kept) return null;
    const { at_ms } = this.#app.excursions.moment;
    const end_ms = Math.max(at_ms, this.later?.end_ms ?? 0);
    const reading = structuredClone(guide.reading);
    const read = reading ? { reading } : {};
    const name = this.#title();
    const { script } = this.#app.excursions.present ?? {};
    if (script) return { id: this.#id, subject, name, ...script, at_ms, ...read };
    return { id: this.#id, subject, name, scenario: kept, given, at_ms, end_ms, ...read };
  }

  /** Somebody is about to act: what was to come is another future then. */
  parting(): KeptRun | null {
    const { later } = this;
    const { frame } = this.#app.run;
    const run = this.here;
    const isToCome =
      later?.ops.some((op) => op.started_ms > frame.now) ||
      later?.faults?.some((fault) => fault.from_ms > frame.now || (fault.to_ms ?? 0) > frame.now);
    if (!later || !run || !isToCome) return null;
    return { ...run, at_ms: later.end_ms, ...(later.reading && { reading: later.reading }) };
  }

  /** The act is done. It has the words in which the log tells it. */
  acted(old: KeptRun | null, words: string): void {
    const { script = [] } = JSON.parse(this.#app.run.kept) as ScenarioJson;
    const line = script.at(-1);
    if (line) this.runs.tell(lineName(line), inShort(words));
    this.later = null;
    if (old) this.#leave(old);
    this.#branches = null;
    this.#app.ui.changed();
  }

  /** Another run is about to take this one's place. */
  leave(): void {
    const run = this.here;
    if (run) this.#leave(run);
  }

  #leave(run: KeptRun, to = newId()): void {
    this.runs.leave(run);
    this.onLeave();
    this.#id = to;
  }

  /** A run that was left comes back, at the moment where it had come to. */
  async return(run: KeptRun): Promise<void> {
    const shown = this.here;
    if (shown) this.#leave(shown, run.id);
    this.runs.drop(run);
    await this.#restore(run);
  }

  /** Returns to a run that was left, for Back and Forward. Returns false if it is not kept. */
  async stepTo(id: string): Promise<boolean> {
    const run = this.runs.left.find((one) => one.id === id);
    const shown = this.here;
    if (!run || !shown) return false;
    this.runs.leave(shown);
    this.runs.drop(run);
    this.#id = id;
    await this.#restore(run);
    return true;
  }

  #title(): string {
    const { ring } = this.#app.run.snap ?? {};
    const settings = isShop(this.#app.run) ? changedSettings(this.#app.run.source) : [];
    return [ring?.title || 'A ring', ...settings].filter(Boolean).join(', ');
  }
}
