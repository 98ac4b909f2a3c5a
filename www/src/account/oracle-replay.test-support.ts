/** Replays a what-if on a simulator of its own, so that the judge knows its past and its future. */

import { Sim } from '../../pkg/dynamo_playground.js';
import { FrameHead } from '../../pkg/frame.js';
import type { Learning, LogEvent, OpView, Version } from '../engine/types';
import { loggedRequests } from './oracle-log.test-support';
import {
  type Copy,
  copiesIn,
  descends,
  MARGIN_MS,
  type Nodes,
  nodesOf,
  replicasIn,
  seenIn,
  Witness,
} from './oracle-witness.test-support';

export interface WhatIf {
  scenario: string;
  /** When the first move was made, if the account counts the lost keys. */
  began_ms?: number;
  /** When the latest move was made. */
  moved_ms: number;
  /** When the account is told. */
  now_ms: number;
  /** The key in the picture, if any. */
  key?: string;
  /** The request that the account is about, if any: its name, or when a shopper sent it. */
  request?: string | number;
}

/** A mechanism has brought a key, or a range, from one node to another. */
export interface Delivery {
  kind: LogEvent['kind'];
  from: string;
  to: string;
  at_ms: number;
}

/** The log keeps only its latest events. */
const STRIDE_MS = 1000;
const LATER_MS = [200, 2000, 15_000, 60_000];
/** A round of anti-entropy compares one range with one peer, so a refill can take minutes. */
const RECOVERED_MS = [3000, 20_000, 60_000, 120_000, 300_000];

let shared: Sim | undefined;

export class Replay extends Witness {
  readonly #sim: Sim;
  readonly #states = new Map<number, Nodes>();
  #events: LogEvent[] | undefined;

  constructor(readonly whatIf: WhatIf) {
    shared ??= new Sim(whatIf.scenario);
    shared.turn(whatIf.scenario, 0);
    shared.monitorHealth();
    shared.seek(whatIf.now_ms);
    super(seenIn(shared, whatIf.key));
    this.#sim = shared;
    if (this.key && this.actions.some(({ kind }) => kind === 'shop'))
      this.ops.push(...this.#shoppers());
  }

  override get request(): OpView | undefined {
    const { request } = this.whatIf;
    return this.ops.find(({ id, started_ms }) => [id, started_ms].includes(request ?? ''));
  }

  #shoppers(): OpView[] {
    const { moved_ms, request } = this.whatIf;
    const from_ms = Math.min(moved_ms, Number(request ?? Infinity)) - 3 * STRIDE_MS;
    const stored = (at_ms: number, name?: string): Version[] =>
      copiesIn(this.at(at_ms), this.key).flatMap(({ node, versions }) =>
        [node, undefined].includes(name) ? versions : [],
      );
    const newest = (all: Version[], at_ms: number): Version[] => {
      // Only the engine knows the gaps of dotted clocks.
      this.#sim.seek(at_ms);
      const { alive } = this.#sim.key(this.key);
      const distinct = [...new Map(all.map((one) => [this.idOf(one), one])).values()];
      const isOlder = (old: Version) => distinct.some((one) => one !== old && descends(one, old));
      return distinct.filter((one) => this.isAmong(alive, one) || !isOlder(one));
    };
    const name = (index?: number): string => this.name(index);
    return loggedRequests(this.#log(from_ms, 'events'), this.key, { name, stored, newest });
  }

  replicasOf(key: string): string[] {
    return replicasIn(this.present, key);
  }

  override wouldFail(kind: string, nodes: readonly string[]): boolean {
    const { now_ms } = this.whatIf;
    const fork = this.present.fork(now_ms);
    try {
      const request = { key: this.key || 'any', ...(kind === 'put' && { value: 'x' }) };
      const running = nodes.filter((name) => this.nodes[name]?.state === 'up');
      const ids = running.map((via) =>
        fork.command(JSON.stringify({ [kind]: { ...request, via } })),
      );
      const end_ms = now_ms + this.settings.request_timeout_ms + 1;
      // The scenario may end a fault meanwhile.
      const ends = fork
        .actions()
        .map(({ to_ms = Infinity }) => (to_ms > now_ms ? to_ms : Infinity));
      fork.seek(Math.min(end_ms, ...ends));
      return ids.every((id) => fork.op(id).outcome !== 'ok');
    } finally {
      fork.free();
    }
  }

  override erasedCopies(name: string, since_ms = 0): Copy[] {
    return this.actions
      .filter(
        ({ kind, nodes, from_ms }) =>
          kind === 'erase' && nodes.includes(name) && from_ms >= since_ms,
      )
      .flatMap(({ from_ms }) => {
        const nodes = this.at(from_ms - MARGIN_MS);
        const keys = this.key
          ? [this.key]
          : new Set(nodes[name]?.hints.map(({ key }) => String(key)));
        return [...keys].flatMap((key) => copiesIn(nodes, key));
      })
      .filter(({ node }) => node === name);
  }

  override get hasJustLostHint(): boolean {
    const { kind, nodes: [node = ''] = [], from_ms = 0 } = this.actions.at(-1) ?? {};
    const isLatest = (ms: number): boolean => Math.abs(ms - this.whatIf.moved_ms) < MARGIN_MS;
    if (kind !== 'erase' || !isLatest(from_ms) || this.ops.some((op) => isLatest(op.started_ms)))
      return false;
    // A what-if rests at the instant of a handoff, so the next move can share it.
    const isDelivered = (owner: string): boolean =>
      this.deliveries.some(
        (one) =>
          one.kind === 'hint-delivered' &&
          one.from === node &&
          one.to === owner &&
          isLatest(one.at_ms),
      );
    return this.erasedCopies(node, from_ms).some(({ owner }) => owner && !isDelivered(owner));
  }

  override get lostKeys(): string[] {
    const { began_ms = Infinity } = this.whatIf;
    const { lost } = this.present.healthReport();
    return lost.flatMap(({ key, value, at_ms }) =>
      value !== null && at_ms >= began_ms - MARGIN_MS ? key : [],
    );
  }

  override get vanishedKeys(): string[] {
    const { began_ms = Infinity } = this.whatIf;
    if (!this.names.some((name) => this.suffered(name, 'erase', began_ms - MARGIN_MS))) return [];
    const [earlier = [], last = []] = [STRIDE_MS, MARGIN_MS].map((ms) =>
      Object.values(this.at(began_ms - ms)).flatMap(({ keys }) =>
        Object.keys(keys).filter((key) => keys[key]?.some(({ deleted }) => !deleted)),
      ),
    );
    const isDeleted = (key: string): boolean =>
      this.ops.some((op) => op.key === key && op.kind === 'delete');
    return [...new Set(last)].filter(
      (key) => earlier.includes(key) && !isDeleted(key) && !copiesIn(this.nodes, key)[0],
    );
  }

  override get hasEarlierLoss(): boolean {
    return this.present.healthReport().lost.some(({ key }) => key === this.key);
  }

  /** The simulator, at the time of the account. */
  get present(): Sim {
    this.#sim.seek(this.whatIf.now_ms);
    return this.#sim;
  }

  override at(ms: number): Nodes {
    let nodes = this.#states.get(ms);
    if (!nodes) {
      this.#sim.seek(Math.max(0, ms));
      nodes = nodesOf(this.#sim);
      this.#states.set(ms, nodes);
    }
    return nodes;
  }

  override get later(): Nodes[] {
    return LATER_MS.map((ms) => this.at(Math.min(this.ring.until_ms, this.whatIf.now_ms + ms)));
  }

  override hasLaterRequests(later: Nodes): boolean {
    if (!this.actions.some(({ kind }) => kind === 'workload' || kind === 'shop')) return false;
    const versionsIn = (nodes: Nodes): string[] => {
      const keys = this.key
        ? [this.key]
        : new Set(Object.values(nodes).flatMap((it) => Object.keys(it.keys)));
      return [...keys].flatMap((key) =>
        copiesIn(nodes, key).flatMap(({ versions }) => versions.map((one) => key + this.idOf(one))),
      );
    };
    const present = new Set(versionsIn(this.nodes));
    return versionsIn(later).some((id) => !present.has(id));
  }

  override comesTrue(holds: (nodes: Nodes) => boolean, returning?: readonly string[]): boolean {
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
    // A read repair of a key may have been sent before the move.
    this.#events ??= this.#log(this.whatIf.moved_ms - (this.key ? STRIDE_MS : MARGIN_MS), 'marks');
    return this.#events;
  }

  #log(from_ms: number, reader: 'marks' | 'events'): LogEvent[] {
    const sim = this.#sim;
    const events: LogEvent[] = [];
    sim.seek(Math.max(0, from_ms));
    for (let ms = from_ms; ms < this.whatIf.now_ms; ms += STRIDE_MS) {
      const next = sim.frame()[FrameHead.NextEvent] ?? 0;
      sim.seek(Math.min(Math.max(0, ms + STRIDE_MS), this.whatIf.now_ms));
      events.push(...sim[reader](next, 100_000));
    }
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

  /** Returns how each node has learned of a node. */
  learnings(about: string): Learning[] {
    const { now_ms } = this.whatIf;
    this.#sim.seek(now_ms + STRIDE_MS);
    return this.#sim.learnings(this.index(about)).filter(({ at_ms }) => at_ms <= now_ms);
  }
}
