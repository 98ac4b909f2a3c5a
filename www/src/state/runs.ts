/**
 * The runs that this tab has left: an old future, another seed, another scenario. A run is its
 * scenario and a moment, as it repeats; so each comes back whole, also after the page was loaded
 * again.
 */

import type { Acts } from './branches';
import type { ScenarioJson } from './content/scenarios';
import type { Subject } from './content/subject';
import type { Reading } from './guide/reading';
import { type Store, tabMemory } from './tab-memory';

export interface KeptRun {
  /** By which the browser's history knows it. */
  id?: string;
  /** Without one, it opens as the user's own. Releases up to 0.7.0 stored none. */
  subject?: Subject;
  name: string;
  /** With every command so far. */
  scenario: string;
  /** So many lines of its script came with it; the others are people's acts. */
  given: number;
  at_ms: number;
  /** Tells apart the events at that time. Only a link has it, or a run stored during a detour. */
  digest?: string;
  /** How far it has been played, where that is further. */
  end_ms?: number;
  /** What its reader had come to in its guide. */
  reading?: Reading;
  /** The view that was open, and its parameters. Only releases up to 0.6.0 stored it. */
  view?: { id: string; asked?: unknown };
}

/** What the browser keeps for this tab. */
interface Kept {
  /** The run that was shown. Only releases up to 0.6.0 stored it. */
  shown?: KeptRun | null;
  left: KeptRun[];
  acts?: Acts;
}

const STORED_AS = 'dynamo-playground.runs';
const RUNS_MAX = 6;
/** Browsers keep some five million letters for a site. */
const LETTERS_MAX = 1_000_000;
/** So many acts have a name in the page; a run that has more is named by what it was opened as. */
const ACTS_MAX = 500;

export class Runs {
  /** The newest first. */
  left: readonly KeptRun[] = [];
  acts: Acts = {};
  #store: Store | null;

  constructor(store: Store | null = tabMemory().store) {
    this.#store = store;
  }

  /** What one element of several shows is nothing that the tab should bring back. */
  keepNothing(): void {
    this.#store = null;
  }

  /** Reads the stored runs. Returns the open run, if an earlier release stored one. */
  recall(): KeptRun | null {
    try {
      const kept = this.#store?.getItem(STORED_AS) ?? '{}';
      const { shown, left, acts } = JSON.parse(kept) as Partial<Kept>;
      this.acts = typeof acts === 'object' && acts ? acts : {};
      this.left = (left ?? []).filter(isRun).slice(0, RUNS_MAX);
      return isRun(shown) ? shown : null;
    } catch {
      return null;
    }
  }

  /** A run that is left now. The same one, left again, takes its old place. */
  leave(run: KeptRun): void {
    const others = this.left.filter((one) => one.scenario !== run.scenario);
    this.left = fitting([run, ...others]);
  }

  /** An act, by its line in the script, in the words in which people read it. */
  tell(line: string, words: string): void {
    const others = Object.entries(this.acts).filter(([one]) => one !== line);
    this.acts = Object.fromEntries([...others, [line, words]].slice(-ACTS_MAX));
  }

  drop(run: KeptRun): void {
    this.left = this.left.filter((one) => one !== run);
  }

  save(): void {
    const kept: Kept = { left: [...this.left], acts: this.acts };
    try {
      this.#store?.setItem(STORED_AS, JSON.stringify(kept));
    } catch {
      // A browser may keep nothing: then a reload begins anew, as the runs stay in the page.
    }
  }
}

/** What the run was opened from: a new seed or other settings begin there. */
export function sourceOf({ scenario, given }: KeptRun): ScenarioJson {
  const source = JSON.parse(scenario) as ScenarioJson;
  return { ...source, script: (source.script ?? []).slice(0, given) };
}

/** The newest of them, as far as there is room. */
function fitting(runs: readonly KeptRun[]): KeptRun[] {
  let letters = 0;
  return runs.slice(0, RUNS_MAX).filter((run) => {
    // What a reader has come to repeats the scenario for each step.
    const repeats = run.reading ? 2 * run.reading.traces.length + 1 : 0;
    letters += run.scenario.length * (1 + repeats);
    return letters <= LETTERS_MAX;
  });
}

export function isRun(run: unknown): run is KeptRun {
  const { name, scenario, given, at_ms } = (run ?? {}) as Partial<KeptRun>;
  const isText = typeof name === 'string' && typeof scenario === 'string';
  return isText && Number.isInteger(given) && Number.isFinite(at_ms);
}

let latest = { scenario: '', until_ms: 0, text: '' };

/** Returns a text that changes whenever a scenario's script changes up to some time. */
export function scriptUntil(scenario: string, until_ms: number): string {
  if (scenario !== latest.scenario || until_ms !== latest.until_ms) {
    const { script = [] } = JSON.parse(scenario) as ScenarioJson;
    const text = JSON.stringify(script.filter(({ at_ms }) => at_ms <= until_ms));
    latest = { scenario, until_ms, text };
  }
  return latest.text;
}
