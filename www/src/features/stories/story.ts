/** A story, and what it needs to know of the moment at which the user asked for it. */

import type { Claim } from '../../account/claims';
import type { HealthReport, RunSettings } from '../../engine/types';
import type { StepStatement } from '../../narrator/steps';
import type { App } from '../../state/app';
import type { ScriptEntry } from '../../state/content/format';
import { isShop } from '../../state/shop/scenario';
import { shoppersOf } from '../../state/shop/traffic';
import type { Spotlight } from '../../state/ui-state';
import { type Action, actionsOf } from './actions';

/** Two versions, with what decides between them: their clocks' entries, or their timestamps. */
export interface Comparison {
  title: string;
  rows: {
    value: string;
    entries: { text: string; isAhead: boolean }[];
    /** Its dot, and the other's, if the entries do not show that the two are concurrent. */
    dot?: string;
    unseen?: string;
  }[];
}

export interface Step {
  /** The virtual time at which the sentence is true. */
  at_ms: number;
  /** Its nodes are marked. */
  text: string;
  /** What the text says about a request, as data. The parts of a divided step share it. */
  statements?: StepStatement[];
  spotlight: Spotlight;
  comparison?: Comparison;
  /** The request that it pictures. */
  request?: { op: number; started_ms: number };
  /** The name of a coordinator that has sent the pictured write, and has yet to answer. */
  coordinator?: string;
  /** Set if the text is the account of a what-if: what really happened. */
  reality?: string;
}

/** Identifies a request in any fork of its run. */
export interface Followed {
  is_read: boolean;
  started_ms: number;
  /** When the read began whose context a write passes. A fault that delays it delays the write too. */
  source_ms?: number;
}

/** Where a what-if has left another story. */
export interface Branch {
  origin: Story;
  /** The index of the last step that both share. */
  at: number;
  /** The number of the engine's forks, one for each fault so far. */
  depth: number;
  /** The visitor's commands, with their times. The scenario's script never has them. */
  moves: readonly ScriptEntry[];
  /** Identifies the real run's actions up to the first move. */
  inherited: readonly string[];
  /** The real story's requests that the what-if goes on with. */
  followed: readonly Followed[];
  /** What really became of the last of them, or else of the key. */
  reality: string;
  /** What the what-if's last step says. */
  claims: readonly Claim[];
}

export interface Story {
  title: string;
  /** The key whose copies the ring shows. Empty for the picture of all keys. */
  key: string;
  steps: Step[];
  /** How much in it distracts from its point, such as timeouts and unrelated writes. */
  complications?: number;
  /** Set in a what-if. */
  branch?: Branch;
}

export interface Moment {
  now: number;
  n: number;
  r: number;
  w: number;
  isSloppy: boolean;
  config: RunSettings;
  timeout_ms: number;
  isShop: boolean;
  names: readonly string[];
  /** Each node's zone, if shoppers enter through zones. Otherwise it is empty. */
  entryZones: readonly string[];
  keyName(key: string): string;
  /** The nodes that have crashed or are paused. */
  down: readonly number[];
  report: HealthReport;
  actions: readonly Action[];
}

export const step = (at_ms: number, text: string, spotlight: Partial<Spotlight> = {}): Step => ({
  at_ms,
  text,
  spotlight: { op: -1, edges: [], ...spotlight },
});

/** Returns the real story beneath any what-ifs, and the last of its steps up to `at`. */
export const realStoryOf = (story: Story, at: number): [Story, number] =>
  story.branch ? realStoryOf(story.branch.origin, Math.min(at, story.branch.at)) : [story, at];

/** Sorts steps by time, and drops repetitions. */
export function inOrder(steps: readonly Step[]): Step[] {
  const distinct = new Map(steps.map((one) => [`${one.at_ms} ${one.text}`, one]));
  return [...distinct.values()].sort((one, other) => one.at_ms - other.at_ms);
}

export function momentOf({ run }: Pick<App, 'run'>): Moment {
  if (!run.snap?.health) throw new Error('The run has not loaded yet.');
  const { now, ring, state, health: report } = run.snap;
  const [{ n, r, w }, config] = [ring, run.settings];
  const names = ring.nodes.map(({ name }) => name);
  return {
    ...{ now, n, r, w, config, names, report },
    isSloppy: ring.quorum === 'sloppy',
    timeout_ms: config.request_timeout_ms,
    isShop: isShop(run),
    entryZones:
      shoppersOf(run.actions)?.away === undefined ? [] : ring.nodes.map(({ zone }) => zone),
    keyName: (key) => run.keyName(key),
    down: names.flatMap((name, node) => (state.nodes[name]?.state === 'up' ? [] : node)),
    actions: actionsOf(run),
  };
}
