/** Replays a what-if on a simulator of its own, and reports what happened. It shares no code with the account. */

import { Sim } from '../../pkg/dynamo_playground.js';
import { FrameHead } from '../../pkg/frame.js';
import type {
  Learning,
  LogEvent,
  OpView,
  Ring,
  RunAction,
  StoredHint,
  Version,
  WorldNode,
} from '../engine/types';

export type Nodes = Record<string, Omit<WorldNode, 'hints'> & { hints: StoredHint[] }>;

export interface WhatIf {
  scenario: string;
  /** When the latest move was made. */
  moved_ms: number;
  /** When the account is told. */
  now_ms: number;
  /** The key in the picture, if any. */
  key?: string;
  /** The request that the account is about, if any. */
  request?: string;
}

export interface Copy {
  node: string;
  /** Empty unless the copy is a hint. */
  owner: string;
  versions: Version[];
}

/** A mechanism has brought a key, or a range, from one node to another. */
export interface Delivery {
  kind: LogEvent['kind'];
  from: string;
  to: string;
  at_ms: number;
}

export const INSTANT_MS = 1e-4;
/** The log keeps only its latest events. */
const STRIDE_MS = 1000;
const LATER_MS = [200, 2000, 15_000, 60_000];
/** A round of anti-entropy compares one range with one peer, so a refill can take minutes. */
const RECOVERED_MS = [3000, 20_000, 60_000, 120_000, 300_000];

export const sorted = (names: readonly string[]): string[] => [...new Set(names)].sort();
export const same = (one: readonly string[], other: readonly string[]): boolean =>
  sorted(one).join() === sorted(other).join();

export const descends = (newer: Version, older: Version): boolean =>
  Object.entries(older.clock).every(([actor, counter]) => (newer.clock[actor] ?? 0) >= counter);

export function copiesIn(nodes: Nodes, key: string): Copy[] {
  return Object.entries(nodes).flatMap(([node, { keys, hints }]) => [
    ...(keys[key] ? [{ node, owner: '', versions: keys[key] }] : []),
    ...hints.flatMap((hint) =>
      hint.key === key ? { node, owner: hint.for, versions: hint.versions } : [],
    ),
  ]);
}

/** Only a node's own view has the versions of its hints. */
function nodesOf(sim: Sim): Nodes {
  const entries = Object.entries(sim.state().nodes).map(([name, node]) => {
    if (node.hints.length === 0) return [name, node];
    const index = sim.ring().nodes.findIndex((one) => one.name === name);
    return [name, { ...node, hints: sim.node(index).hints }];
  });
  return Object.fromEntries(entries);
}

let shared: Sim | undefined;

export class Witness {
  readonly key: string;
  readonly ring: Ring;
  readonly nodes: Nodes;
  readonly actions: RunAction[];
  /** Newest first. */
  readonly ops: OpView[];
  readonly request: OpView | undefined;
  /** The versions of the key that no other supersedes. */
  readonly newest: Version[];
  readonly settings: ReturnType<Sim['settings']>;
  readonly #sim: Sim;
  readonly #states = new Map<number, Nodes>();
  #events: LogEvent[] | undefined;

  constructor(readonly whatIf: WhatIf) {
    shared ??= new Sim(whatIf.scenario);
    shared.turn(whatIf.scenario, 0);
    this.#sim = shared;
    this.key = whatIf.key ?? '';
    this.nodes = this.at(whatIf.now_ms);
    this.ring = shared.ring();
    this.actions = shared.actions();
    this.ops = shared.ops();
    this.settings = shared.settings();
    this.request = this.ops.find(({ id }) => id === whatIf.request);
    this.newest = this.key ? shared.key(this.key).alive : [];
  }

  /** The simulator, at the time of the account. */
  get present(): Sim {
    this.#sim.seek(this.whatIf.now_ms);
    return this.#sim;
  }

  at(ms: number): Nodes {
    let nodes = this.#states.get(ms);
    if (!nodes) {
      this.#sim.seek(Math.max(0, ms));
      nodes = nodesOf(this.#sim);
      this.#states.set(ms, nodes);
    }
    return nodes;
  }

  /** The nodes at some moments of the next minute, if nobody acts. */
  get later(): Nodes[] {
    return LATER_MS.map((ms) => this.at(Math.min(this.ring.until_ms, this.whatIf.now_ms + ms)));
  }

  /** Whether a workload has written a version since the account, of the key if there is one. */
  hasLaterRequests(later: Nodes): boolean {
    if (!this.actions.some(({ kind }) => kind === 'workload')) return false;
    const versionsIn = (nodes: Nodes): string[] =>
      Object.values(nodes).flatMap(({ keys }) =>
        Object.entries(keys).flatMap(([key, versions]) =>
          [key, ''].includes(this.key) ? versions.map((one) => key + this.idOf(one)) : [],
        ),
      );
    const present = new Set(versionsIn(this.nodes));
    return versionsIn(later).some((id) => !present.has(id));
  }

  /** Whether something comes true once these nodes have returned, or else every fault has ended. */
  comesTrue(holds: (nodes: Nodes) => boolean, returning?: readonly string[]): boolean {
    const commands = returning?.flatMap((node) => [
      ...(this.nodes[node]?.state === 'crashed' ? [{ restart: { node } }] : []),
      ...(this.isIsolated(node) ? [{ reconnect: { nodes: [node] } }] : []),
    ]) ?? [{ heal: {} }];
    const { now_ms } = this.whatIf;
    const fork = this.present.fork(now_ms);
    try {
      if (commands.length > 0) fork.commands(commands.map((one) => JSON.stringify(one)));
      return RECOVERED_MS.some((ms) => {
        fork.seek(now_ms + ms);
        return holds(nodesOf(fork));
      });
    } finally {
      fork.free();
    }
  }

  /** The log from shortly before the move to the account. */
  get events(): LogEvent[] {
    if (this.#events) return this.#events;
    const { moved_ms, now_ms } = this.whatIf;
    const sim = this.#sim;
    const events: LogEvent[] = [];
    // A read repair of a key may have been sent before the move.
    sim.seek(Math.max(0, moved_ms - (this.key ? STRIDE_MS : INSTANT_MS)));
    for (let ms = moved_ms; ms < now_ms + STRIDE_MS; ms += STRIDE_MS) {
      const next = sim.frame()[FrameHead.NextEvent] ?? 0;
      sim.seek(Math.min(ms, now_ms));
      events.push(...sim.marks(next, 100_000));
    }
    this.#events = events;
    return events;
  }

  /** Those of the key, if there is one. */
  get deliveries(): Delivery[] {
    return this.events.flatMap(({ kind, node, peer, key, at_ms }) => {
      if (!['hint-delivered', 'read-repair', 'mended', 'moved', 'received'].includes(kind))
        return [];
      if (!this.key && at_ms < this.whatIf.moved_ms) return [];
      if (this.key && key !== undefined && key !== this.key) return [];
      const [from, to] = ['mended', 'received'].includes(kind) ? [peer, node] : [node, peer];
      return { kind, from: this.name(from), to: this.name(to), at_ms };
    });
  }

  /** Returns how each node has learned of a node. Only a monitored run records that. */
  learnings(about: string): Learning[] {
    const sim = new Sim(this.whatIf.scenario);
    try {
      sim.monitorHealth();
      const { now_ms } = this.whatIf;
      sim.seek(now_ms + STRIDE_MS);
      return sim.learnings(this.index(about)).filter(({ at_ms }) => at_ms <= now_ms);
    } finally {
      sim.free();
    }
  }

  name(index = -1): string {
    return this.ring.nodes[index]?.name ?? '';
  }

  index(name: string): number {
    return this.ring.nodes.findIndex((node) => node.name === name);
  }

  get names(): string[] {
    return this.ring.nodes.map(({ name }) => name);
  }

  /** The running nodes other than one. */
  runningBut(node: string): string[] {
    return this.names.filter((name) => name !== node && this.nodes[name]?.state === 'up');
  }

  areSeparated(one: string, other: string): boolean {
    const [a, b] = [this.index(one), this.index(other)];
    return this.ring.cuts.some(
      ({ from, to }) =>
        (from.includes(a) && to.includes(b)) || (from.includes(b) && to.includes(a)),
    );
  }

  /** Whether one partition has this node on one side, and all others on the other. */
  isIsolated(name: string): boolean {
    return this.ring.cuts.some(
      ({ from, to, one_way }) =>
        !one_way &&
        from.length + to.length === this.ring.nodes.length &&
        [from.join(), to.join()].includes(`${this.index(name)}`),
    );
  }

  status(name: string): string {
    const { state } = this.nodes[name] ?? {};
    if (state === 'up') return this.isIsolated(name) ? 'cut off' : 'running';
    return state === 'crashed' ? 'down' : state === 'left' ? 'removed' : String(state);
  }

  isReachable = (name: string): boolean => this.status(name) === 'running';

  isAbsent = (name: string): boolean => name in this.nodes && !this.isReachable(name);

  /** Whether an action of this kind has begun at a node since a time. */
  suffered(name: string, kind: RunAction['kind'], since_ms = 0): boolean {
    return this.actions.some(
      (one) => one.kind === kind && one.nodes.includes(name) && one.from_ms >= since_ms,
    );
  }

  replicas(key = this.key): string[] {
    return this.present
      .key(key)
      .walk.flatMap(({ node, place }) => (place && place <= this.ring.n ? this.name(node) : []));
  }

  /** Siblings share one clock under a record clock, so only their values identify them. */
  idOf = ({ clock, value }: Version): string =>
    JSON.stringify([
      this.settings.versioning === 'record-clock' || Object.entries(clock).sort(),
      value,
    ]);

  isAmong(versions: readonly Version[], version: Version): boolean {
    return versions.some((one) => this.idOf(one) === this.idOf(version));
  }

  /** Returns the copies of the key that have any of these versions. */
  copiesOf(versions: readonly Version[], nodes = this.nodes): Copy[] {
    return copiesIn(nodes, this.key).filter((copy) =>
      copy.versions.some((one) => this.isAmong(versions, one)),
    );
  }

  /** Whether a node stores these versions for itself, or what has superseded them. */
  hasAll(nodes: Nodes, name: string, versions: readonly Version[]): boolean {
    const stored = nodes[name]?.keys[this.key];
    // It may have collected a tombstone.
    if (!stored) return this.newest.every(({ deleted }) => deleted);
    return versions.every((old) => stored.some((one) => descends(one, old)));
  }

  /** Returns the stored versions with a write's value that no node stored before it was sent. */
  madeBy(write: OpView): Version[] {
    const versionsIn = (nodes: Nodes) => copiesIn(nodes, write.key).flatMap((it) => it.versions);
    const old = versionsIn(this.at(write.started_ms - INSTANT_MS));
    const others = this.ops.flatMap((op) => (op !== write && op.kind !== 'get' ? op.versions : []));
    return versionsIn(this.nodes).filter(
      (one) =>
        one.value === write.value &&
        (this.isAmong(write.versions, one) || !this.isAmong([...old, ...others], one)),
    );
  }
}
