/** `dynamo-playground/sim`: runs and steps scenarios without the page. */

import initWorld, { Sim } from '../pkg/dynamo_playground.js';
import initSwarm, { Run } from '../pkg/dynamo_swarm.js';
import type {
  KeyView,
  LogEvent,
  OpView,
  Outcomes,
  RingHealth,
  WorldState,
} from '../shared/generated/api.js';
import type { EntryForm, PredicateForm, Scenario } from '../shared/generated/scenario.js';
import { sleep } from '../shared/sleep.js';
import { loader } from './wasm.js';

export type { KeyView, LogEvent, OpView, Outcomes, RingHealth, Scenario, WorldState };
/** A script entry without its time, such as `{ crash: { node: 'C' } }`. */
export type Command = Omit<EntryForm, 'at_ms'>;
/** A condition, written as in an `expect`. */
export type Predicate = PredicateForm;

/** What `run --json` prints, and the command's verdict. */
export interface Result extends WorldState {
  /** Whether every expectation and invariant held. */
  ok: boolean;
  /** One sentence for each that did not. */
  failures: string[];
}

/** A simulated ring. Times are virtual milliseconds. An invalid argument throws. */
export interface Simulation {
  readonly now: number;
  /** Issues a command now. Returns the name of a put, get or delete, and otherwise ''. */
  command(command: Command): string;
  /** Advances by one event, message or round of gossip. Returns false at the end of the run. */
  step(kind?: 'event' | 'message' | 'round'): boolean;
  /** Goes forward or back to a time, but not past the scenario's `until_ms`. */
  seek(ms: number): void;
  /** Advances until the predicate holds. Returns false if `limitMs` or the end comes first. */
  runUntil(predicate: Predicate, limitMs?: number): boolean;
  /** Advances until the operation has succeeded or failed, or the run ends, and returns it. */
  wait(op: string): OpView;
  holds(predicate: Predicate): boolean;
  /** Returns the result so far, as `run --json` prints it. */
  state(): WorldState;
  /** Returns the ring's status, the number of keys in each state, and what is outstanding. */
  health(): RingHealth;
  /** Counts the outcomes of all requests so far. The first call replays the run up to now. */
  outcomes(): Outcomes;
  /** Returns a key's preference list, and the versions on each node. */
  key(key: string): KeyView;
  /** Returns the events with an id of at least `fromId`. The log keeps the newest 20,000. */
  events(fromId?: number): LogEvent[];
  /** Returns the scenario with every command so far. It repeats this run. */
  scenario(): Scenario;
  /** Frees the memory now instead of at garbage collection. */
  dispose(): void;
}

const loadWorld = loader(initWorld, new URL('../pkg/dynamo_playground_bg.wasm', import.meta.url));
const loadSwarm = loader(initSwarm, new URL('../pkg/dynamo_swarm_bg.wasm', import.meta.url));

const SLICE_EVENTS = 500;
const YIELD_INTERVAL_MS = 50;
const UNLIMITED = 2 ** 32 - 1;

/** Runs a scenario, or its text, to the end. It yields to the event loop while it runs. */
export async function run(
  scenario: Scenario | string,
  { signal }: { signal?: AbortSignal } = {},
): Promise<Result> {
  await loadSwarm();
  signal?.throwIfAborted();
  const running = new Run(textOf(scenario));
  try {
    let yieldedAt = performance.now();
    while (!running.play(SLICE_EVENTS)) {
      if (performance.now() - yieldedAt < YIELD_INTERVAL_MS) continue;
      await sleep(0);
      signal?.throwIfAborted();
      yieldedAt = performance.now();
    }
    const failures = running.complaints();
    return { ...(JSON.parse(running.json()) as WorldState), ok: failures.length === 0, failures };
  } finally {
    running.free();
  }
}

/** Opens a scenario, or its text, at time 0. */
export async function simulate(scenario: Scenario | string): Promise<Simulation> {
  await loadWorld();
  let open: Sim | null = new Sim(textOf(scenario));
  const sim = (): Sim => {
    if (!open) throw new Error('this simulation has been disposed');
    return open;
  };
  const clamp = (ms: number): number => {
    if (typeof ms === 'number' && ms >= 0) return Math.min(ms, sim().until());
    throw new RangeError(`time: found ${ms}, allowed a number of milliseconds from 0`);
  };
  const step = (kind = 'event'): boolean => {
    const end = sim().until();
    const hasMoved = sim().step(String(kind));
    // The engine itself would go on past the scenario's end.
    if (sim().now() <= end) return hasMoved;
    sim().seek(end);
    return false;
  };
  return {
    get now() {
      return sim().now();
    },
    command: (command) => sim().command(textOf(command)),
    step,
    seek: (ms) => sim().seek(clamp(ms)),
    runUntil(predicate, limitMs = Number.POSITIVE_INFINITY) {
      const [goal, limit] = [textOf(predicate), clamp(limitMs)];
      return sim().holds(goal) || sim().playUntil(goal, limit, UNLIMITED) === 'goal';
    },
    wait(name) {
      for (;;) {
        const op = sim().op(String(name));
        if (op.outcome !== 'pending' || !step()) return op;
      }
    },
    holds: (predicate) => sim().holds(textOf(predicate)),
    state: () => sim().state(),
    health: () => sim().health(),
    outcomes: () => sim().outcomes(),
    key: (key) => sim().key(String(key)),
    events: (fromId = 0) => sim().events(fromId, UNLIMITED),
    scenario: () => JSON.parse(sim().scenario()) as Scenario,
    dispose() {
      open?.free();
      open = null;
    },
  };
}

const textOf = (input: object | string): string =>
  typeof input === 'string' ? input : JSON.stringify(input ?? null);
