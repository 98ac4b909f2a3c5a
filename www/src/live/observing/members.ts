/** The members of a live ring, with the state and the host that each one reports. */

import type { Stranded } from '../../../shared/generated/api';
import { type Sides, sideOf } from '../../../shared/links/partition';
import type { Report } from '../../../shared/observer/protocol';
import type { TimedPartition } from '../../../shared/observer/ring-faults';
import type { Observed, Reports } from '../../engine/peer/reports';

export type Host = 'this tab' | 'other tab' | 'other browser' | 'process' | 'durable-object';

export interface Member {
  id: number;
  name: string;
  /** Empty in a ring without zones. */
  zone: string;
  /** `unknown` unless the node, or the page that killed it, reports. */
  state: 'up' | 'killed' | 'unknown';
  /** What this tab's node believes of a member that the page does not poll. */
  presumed?: 'up' | 'down';
  /** Set while it moves between windows, and while it is down because its window was closed. */
  absence?: 'moving' | 'closed';
  /** Whether this tab runs it. If it then does not report, it is starting or short of processor time. */
  isLocal?: boolean;
  /** Whether the page reaches it without a gateway. */
  isLinked?: boolean;
  host: Host | null;
  observed: Observed | undefined;
}

/** For each kind of host: its word beside a node, and its description. */
export const HOSTS: Record<Host, { word: string; one: string; many: string }> = {
  'this tab': {
    word: 'worker',
    one: 'a worker in this tab',
    many: 'workers in this tab',
  },
  'other tab': {
    word: 'other tab',
    one: 'a worker in another tab',
    many: 'workers in other tabs',
  },
  'other browser': {
    word: 'other browser',
    one: 'another browser',
    many: 'other browsers',
  },
  process: {
    word: 'process',
    one: 'a Node process',
    many: 'Node processes',
  },
  'durable-object': {
    word: 'edge',
    one: 'a Durable Object',
    many: 'Durable Objects',
  },
};

const NATURAL = new Intl.Collator('en', { numeric: true });

/** Single letters come first, so that they keep their colours when other nodes join. */
const byName = (a: Member, b: Member): number =>
  Number(a.name.length > 1) - Number(b.name.length > 1) || NATURAL.compare(a.name, b.name);

/** `local` are the nodes that this tab runs. */
export function membersOf(reports: Reports, local: readonly string[]): Member[] {
  const hostOf = (id: number, { name, runtime }: Report): Host => {
    if (runtime !== 'worker') return runtime;
    if (local.includes(name)) return 'this tab';
    return reports.isLinked(id) ? 'other tab' : 'other browser';
  };
  const members = (reports.view?.ring.nodes ?? []).map(({ id = 0, name, zone }): Member => {
    const observed = reports.nodes.get(id);
    const report = observed?.report;
    const state = report?.node ? 'up' : report?.killed ? 'killed' : 'unknown';
    return {
      id,
      name,
      zone,
      state,
      observed,
      isLocal: local.includes(name),
      isLinked: reports.isLinked(id),
      host: report ? hostOf(id, report) : null,
    };
  });
  return members.sort(byName);
}

/** A node that has been removed, and may still hold data. It is killed unless it is transferring. */
export interface FormerMember {
  name: string;
  isTransferring: boolean;
}

export function formerMembersOf({ nodes }: Reports, members: readonly Member[]): FormerMember[] {
  return [...nodes.values()].flatMap(({ id, report }) => {
    const isTransferring = report?.node?.membership === 'leaving';
    const isKilled = report?.killed?.isDiskLost === false && members.every((one) => one.id !== id);
    return report && (isTransferring || isKilled) ? { name: report.name, isTransferring } : [];
  });
}

/** Lets the failure detector of the node `own` judge the members that are not polled. */
export function withPresumptions(members: readonly Member[], own: string): Member[] {
  const suspects = members.find(({ name }) => name === own)?.observed?.report?.node?.suspects;
  return members.map((member) =>
    member.observed || !suspects
      ? member
      : { ...member, presumed: suspects.includes(member.id) ? 'down' : 'up' },
  );
}

/** Returns the latest network partition that a node reports, with every member on its side. */
export function partitionOf(members: readonly Member[]): TimedPartition | null {
  const reports = members.flatMap(({ observed }) =>
    observed?.report ? { ...observed.report, at: observed.reportedAt } : [],
  );
  const latest = Math.max(...reports.map(({ partitionSerial }) => partitionSerial));
  const { partition, at = 0 } =
    reports.find((one) => one.partition && one.partitionSerial === latest) ?? {};
  if (!partition) return null;
  const ids = new Set([...partition.sides.flat(), ...members.map(({ id }) => id)]);
  const sides = [0, 1].map((side) => [...ids].filter((id) => sideOf(partition, id) === side));
  const endsAt = at + (partition.leftMs ?? Infinity);
  return { sides: sides as Sides, isTotal: partition.isTotal, endsAt };
}

/** Whether another page is polling it, so that it refuses a hold. */
export const isWatched = (it: Member): boolean => it.observed?.report?.hasOtherObserver ?? false;

/** Returns the partitions that a removal waits for, if all running members report some. */
export function strandedOf(members: readonly Member[]): Stranded | null {
  const reports = members.flatMap(({ observed }) => observed?.report?.node ?? []);
  return reports.every(({ stranded }) => stranded) ? (reports[0]?.stranded ?? null) : null;
}

/**
 * Returns the report of a killed former member that is still a replica of the reported key, if the
 * remaining replicas are all refilling. They wait for it, and cannot transfer the key in its place.
 */
export function awaitedLeaverOf(
  { nodes }: Reports,
  members: readonly Member[],
): Report | undefined {
  const running = members.flatMap(({ observed }) => observed?.report?.node ?? []);
  const { replicas = [] } = running.find((it) => it.membership === 'member')?.named[0] ?? {};
  const remaining = members.filter(({ id }) => replicas.includes(id));
  const isRefilling = ({ observed }: Member) => observed?.report?.node?.is_refilling;
  if (remaining.length === 0 || !remaining.every(isRefilling)) return undefined;
  return replicas.flatMap((id) => nodes.get(id)?.report ?? []).find(({ killed }) => killed);
}

/** Returns when a killed node restarts by itself, which may be never. */
export const restartsAt = ({ observed }: Member): number =>
  (observed?.reportedAt ?? 0) + (observed?.report?.killed?.leftMs ?? Infinity);

/** Returns the time until a moment as minutes and seconds, such as 1:05. */
export function countdown(at: number): string {
  const seconds = Math.max(0, Math.ceil((at - performance.now()) / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
