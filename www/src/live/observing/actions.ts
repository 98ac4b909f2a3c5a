/** Turns what a live ring's members report into actions, from which the engine derives incidents. */

import { incidentsOf } from '../../../pkg/dynamo_peer.js';
import { incidentSince } from '../../engine/actions';
import type { ActionKind, Incident, RunAction } from '../../engine/types';
import { type Member, partitionOf } from './members';

/** Older actions are dropped, unless they belong to the latest incident. */
const ACTIONS_KEPT = 200;
const ACTIONS_MAX = 1000;
/** A node stops before its disk is erased. Within this time, the two are one action. */
const ERASURE_MS = 2000;

/** Nodes that are added together join one after another. Within this time, that is one incident. */
const JOINS_MS = 5000;

export const isErased = ({ observed }: Member): boolean =>
  observed?.report?.killed?.isDiskLost ?? false;

/** Whether a member responds neither to the page nor, for all that they say, to other nodes. */
const isUnresponsive = (
  { id, state, absence, isLocal, observed }: Member,
  all: readonly Member[],
): boolean =>
  state === 'unknown' &&
  !absence &&
  !isLocal &&
  observed?.isSilent === true &&
  all.some((other) => other.observed?.report?.node?.suspects.includes(id));

const stateOf = (member: Member, all: readonly Member[]): string =>
  `${member.state} ${isUnresponsive(member, all)} ${isErased(member)} ${member.observed?.report?.incarnation}`;

/** Returns the members on each side of the ring's network partition, or nothing if it has none. */
export function sidesOf(members: readonly Member[]): string[][] {
  const groups = (partitionOf(members)?.sides ?? []).map((side) =>
    members.flatMap(({ id, name }) => (side.includes(id) ? name : [])),
  );
  return groups.filter((names) => names.length > 0);
}

export class ObservedActions {
  /** The faults and repairs that the page has seen, oldest first. */
  all: RunAction[] = [];
  /** The latest one, with those that share its recovery. */
  incident: Incident | undefined;
  /** When the latest incident itself began. */
  incidentAt: number | undefined;
  /** When the first incident of the latest recovery began. */
  #recoveryAt = Infinity;
  /** When a member's state, the membership or the network last changed. */
  changedAt = 0;
  /** When such a change last was an action. A move to another window is none. */
  actedAt = 0;
  /** Each member's incarnation when it last ran. */
  readonly #incarnations = new Map<string, number | undefined>();
  #states: Map<string, string> | null = null;
  #sides = '';

  /** Returns whether anything has changed. A fault that began earlier counts from the first call. */
  onMembers(members: readonly Member[], now: number): boolean {
    const [before, sidesBefore] = [this.#states, this.#sides];
    const states = new Map(members.map((member) => [member.name, stateOf(member, members)]));
    const sides = sidesOf(members);
    [this.#states, this.#sides] = [states, sides.length > 1 ? JSON.stringify(sides) : ''];
    const changed = members.filter(({ name }) => before?.get(name) !== states.get(name));
    const left = [...(before?.keys() ?? [])].filter((name) => !states.has(name));
    if (changed.length + left.length === 0 && this.#sides === sidesBefore) return false;
    const { length } = this.all;
    for (const member of changed) {
      if (before?.size && !before.has(member.name)) this.#onJoin(member.name, now);
      this.#onState(member, isUnresponsive(member, members), now);
    }
    for (const node of left) {
      const crash = this.#crashOf(node);
      if (crash) crash.to_ms = now;
      this.#incarnations.delete(node);
      this.#add('leave', [node], now);
    }
    if (this.#sides !== sidesBefore) this.#onSides(sides, now);
    if (this.all.length > length || changed.some(isErased)) this.actedAt = now;
    if (before || this.all.length > length) this.changedAt = now;
    this.#derive();
    return this.changedAt === now;
  }

  /** Call it if the latest incident has a recovery of its own. */
  beginRecovery(): void {
    this.#recoveryAt = this.incidentAt ?? Infinity;
    this.#derive();
  }

  #onJoin(name: string, now: number): void {
    const { kind, from_ms = 0 } = this.all.at(-1) ?? {};
    this.#add('join', [name], kind === 'join' && now < from_ms + JOINS_MS ? from_ms : now);
  }

  /** The page cannot know why a node does not respond, so that counts as a pause, and not as a kill. */
  #onState(member: Member, isUnresponsive: boolean, now: number): void {
    const { name, state } = member;
    const { incarnation } = member.observed?.report ?? {};
    const hasRestarted = incarnation !== (this.#incarnations.get(name) ?? incarnation);
    if (state === 'up') this.#incarnations.set(name, incarnation);
    // Other hosts restart routinely: a Durable Object after its sleep, and a worker with its tab.
    const isProcess = member.observed?.report?.runtime === 'process';
    if (state === 'up' && hasRestarted && isProcess && !this.#crashOf(name))
      this.#begin('pause', [[name]], `${name} does not respond`, now);
    const crash = this.#crashOf(name);
    if (state === 'up' && crash) {
      crash.to_ms = now;
      this.#add(crash.kind === 'pause' && !hasRestarted ? 'resume' : 'restart', [name], now);
    } else if (isUnresponsive && !crash) {
      this.#begin('pause', [[name]], `${name} does not respond`, now);
    } else if (state === 'killed' && crash?.kind === 'pause') {
      crash.kind = isErased(member) ? 'erase' : 'kill';
    } else if (state === 'killed' && !crash) {
      this.#begin(isErased(member) ? 'erase' : 'kill', [[name]], `${name} crashed`, now);
    } else if (state === 'killed' && isErased(member)) {
      const latest = this.all.findLast(({ nodes, others }) => !others[0] && nodes[0] === name);
      if (latest?.kind === 'kill' && now - latest.from_ms < ERASURE_MS) latest.kind = 'erase';
      else if (latest?.kind !== 'erase') this.#add('erase', [name], now);
    }
  }

  /** Joins and removals change a partition's sides. If a node changes sides, it is another one. */
  #onSides(sides: readonly string[][], now: number): void {
    const cut = this.all.findLast(({ kind, to_ms }) => kind === 'cut' && to_ms === undefined);
    const [one = [], other = []] = sides;
    const isReplaced =
      one.some((it) => cut?.others.includes(it)) || other.some((it) => cut?.nodes.includes(it));
    if (cut && other.length > 0 && !isReplaced) {
      [cut.nodes, cut.others] = [one, other];
      return;
    }
    if (cut) cut.to_ms = now;
    if (other.length > 0) this.#begin('cut', sides, 'network partition', now);
    else this.#add('reconnect', [], now);
  }

  #crashOf(node: string): RunAction | undefined {
    return this.all.findLast(
      ({ kind, nodes, to_ms }) => kind !== 'cut' && nodes[0] === node && to_ms === undefined,
    );
  }

  #add(kind: ActionKind, nodes: string[], now: number): void {
    this.all.push({ kind, nodes, others: [], from_ms: now, to_ms: now, is_own: true });
  }

  #begin(kind: ActionKind, sides: readonly string[][], fault: string, now: number): void {
    const [nodes = [], others = []] = sides;
    this.all.push({ kind, nodes, others, from_ms: now, is_own: true, fault });
  }

  #derive(): void {
    const incidents = incidentsOf(this.all);
    this.incidentAt = incidents.at(-1)?.from_ms;
    this.incident = incidentSince(incidents, this.#recoveryAt);
    const [{ length }, began_ms] = [this.all, this.incident?.from_ms ?? Infinity];
    this.all = this.all.filter(
      ({ from_ms, to_ms }, i) =>
        to_ms === undefined || i >= length - (from_ms >= began_ms ? ACTIONS_MAX : ACTIONS_KEPT),
    );
  }
}
