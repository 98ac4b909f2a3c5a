/** The true state of a ring, simulated or real, for the judge. It shares no code with the account. */

import type { Sim } from '../../pkg/dynamo_playground.js';
import type { OpView, Ring, RunAction, StoredHint, Version, WorldNode } from '../engine/types';

export type Nodes = Record<string, Omit<WorldNode, 'hints'> & { hints: StoredHint[] }>;

export interface Seen {
  /** The key in the picture, or ''. */
  key: string;
  ring: Ring;
  nodes: Nodes;
  /** The nodes before the request was sent. */
  before?: Nodes;
  actions: RunAction[];
  /** Newest first. */
  ops: OpView[];
  /** The versions of the key that no other supersedes. */
  newest: Version[];
  replicas: string[];
  settings: ReturnType<Sim['settings']>;
}

export interface Copy {
  node: string;
  /** Empty unless the copy is a hint. */
  owner: string;
  versions: Version[];
}

/** Sets a moment apart from an action, whose time is rounded. */
export const MARGIN_MS = 1e-4;

export const sorted = (names: readonly string[]): string[] => [...new Set(names)].sort();
export const same = (one: readonly string[], other: readonly string[]): boolean =>
  sorted(one).join() === sorted(other).join();

export const descends = (newer: Version, older: Version): boolean =>
  Object.entries(older.clock).every(([actor, counter]) => (newer.clock[actor] ?? 0) >= counter);

export function copiesIn(nodes: Nodes, key: string): Copy[] {
  return Object.entries(nodes).flatMap(([node, { keys, hints }]) => [
    ...(Object.hasOwn(keys, key) ? [{ node, owner: '', versions: keys[key] ?? [] }] : []),
    ...hints.flatMap((hint) =>
      hint.key === key ? { node, owner: hint.for, versions: hint.versions } : [],
    ),
  ]);
}

/** Only a node's own view has the versions of its hints. */
export function nodesOf(sim: Sim): Nodes {
  const entries = Object.entries(sim.state().nodes).map(([name, node]) => {
    if (node.hints.length === 0) return [name, node];
    const index = sim.ring().nodes.findIndex((one) => one.name === name);
    return [name, { ...node, hints: sim.node(index).hints }];
  });
  return Object.fromEntries(entries);
}

/** Reads a simulator's present. */
export const seenIn = (sim: Sim, key = ''): Seen => ({
  key,
  ring: sim.ring(),
  nodes: nodesOf(sim),
  actions: sim.actions(),
  ops: sim.ops(),
  newest: key ? sim.key(key).alive : [],
  replicas: key ? replicasIn(sim, key) : [],
  settings: sim.settings(),
});

export function replicasIn(sim: Sim, key: string): string[] {
  const { n, nodes } = sim.ring();
  return sim
    .key(key)
    .walk.flatMap(({ node, place }) => (place && place <= n ? (nodes[node]?.name ?? '') : []));
}

/** Knows one moment. It accepts what only the past or the future could refute; `Replay` knows those. */
export class Witness {
  readonly key: string;
  readonly ring: Seen['ring'];
  readonly nodes: Nodes;
  readonly actions: RunAction[];
  readonly ops: OpView[];
  readonly newest: Version[];
  readonly settings: Seen['settings'];

  constructor(
    private readonly seen: Seen,
    private readonly requestId?: string,
  ) {
    this.key = seen.key;
    this.ring = seen.ring;
    this.nodes = seen.nodes;
    this.actions = seen.actions;
    this.ops = seen.ops;
    this.newest = seen.newest;
    this.settings = seen.settings;
  }

  /** The request that the account is about, if any. */
  get request(): OpView | undefined {
    return this.ops.find(({ id }) => id === this.requestId);
  }

  /** Returns the nodes before the request was sent. */
  at(_ms: number): Nodes {
    return this.seen.before ?? {};
  }

  /** The nodes at some moments of the next minute, if nobody acts. */
  get later(): Nodes[] {
    return [];
  }

  /** Whether a workload has written a version since the account, of the key if there is one. */
  hasLaterRequests(_later: Nodes): boolean {
    return false;
  }

  /** Whether something comes true once these nodes have returned, or else every fault has ended. */
  comesTrue(_holds: (nodes: Nodes) => boolean, _returning?: readonly string[]): boolean {
    return true;
  }

  /** Whether a new request fails through each of these nodes. */
  wouldFail(_kind: string, _nodes: readonly string[]): boolean {
    return true;
  }

  /** Returns what a node had of the key, or of any if there is none, just before it lost its disk. */
  erasedCopies(_name: string): Copy[] | undefined {
    return undefined;
  }

  /** Whether the latest move has erased a hint. */
  get hasJustLostHint(): boolean {
    return false;
  }

  /** The keys that have lost an acknowledged value during the what-if, by the engine's check. */
  get lostKeys(): string[] {
    return [];
  }

  /** The keys that had a value well before the what-if, and are on no node since it has erased disks. */
  get vanishedKeys(): string[] {
    return [];
  }

  /** Whether the key's latest acknowledged write is lost, if that is older than `ops`. */
  get hasEarlierLoss(): boolean {
    return false;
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

  replicas(): string[] {
    return this.seen.replicas;
  }

  /** Whether some node may count this one's response. A leaver is a replica until its removal is known. */
  mayCount = (name: string): boolean =>
    this.ring.quorum === 'sloppy' ||
    !this.key ||
    this.replicas().includes(name) ||
    (this.suffered(name, 'leave') && Boolean(this.nodes[name]?.keys[this.key]));

  /** Siblings share one clock under a record clock, so only there the engine's id is used. */
  idOf = ({ id, clock, value }: Version): string =>
    JSON.stringify([
      this.settings.versioning === 'record-clock' ? id : Object.entries(clock).sort(),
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
    const stored = new Map(Object.entries(nodes[name]?.keys ?? {})).get(this.key);
    // It may have collected a tombstone.
    if (!stored) return this.newest.every(({ deleted }) => deleted);
    return versions.every((old) => stored.some((one) => descends(one, old)));
  }

  /** Returns the stored versions with a write's value that no node stored before it was sent. */
  madeBy(write: OpView): Version[] {
    const versionsIn = (nodes: Nodes) => copiesIn(nodes, write.key).flatMap((it) => it.versions);
    const old = versionsIn(this.at(write.started_ms - MARGIN_MS));
    const writes = this.ops.filter(({ id, kind }) => id !== write.id && kind !== 'get');
    const others = writes.flatMap(({ versions }) => versions);
    // If equal writes overlap, only the engine knows whose further coordinator has made a version.
    const isOfOther = (one: Version): boolean =>
      this.isAmong([...old, ...others], one) || writes.some(({ made }) => made?.includes(one.id));
    return versionsIn(this.nodes).filter(
      (one) => one.value === write.value && (this.isAmong(write.versions, one) || !isOfOther(one)),
    );
  }
}
