/** The commands that the page sends, and selections from the actions that the engine reports. */

import type { EntryForm } from '../../shared/generated/scenario';
import type { ActionKind, Incident, RunAction } from './types';

/** A script entry without its time. */
export type Command = Omit<EntryForm, 'at_ms'>;

/** Exceeds the nanosecond by which the engine timestamps a command after the latest event. */
export const ROUNDING_MS = 1e-5;

/** Times that differ by less are the same nanosecond. */
export const INSTANT_MS = 4e-7;

export const lastsAt = ({ to_ms = Infinity }: RunAction, ms: number): boolean =>
  to_ms > ms + INSTANT_MS;

/** Whether a fault of a node, or of its links, has begun by a time and lasts. */
export const hasFaultAt = (actions: readonly RunAction[], node: string, ms: number): boolean =>
  actions.some(
    (one) =>
      one.fault &&
      [...one.nodes, ...one.others].includes(node) &&
      one.from_ms <= ms + ROUNDING_MS &&
      lastsAt(one, ms + ROUNDING_MS),
  );

export const CRASHES: readonly ActionKind[] = ['kill', 'erase', 'restore'];

export const isCrash = ({ kind }: RunAction): boolean => CRASHES.includes(kind);

export const changesMembership = ({ kind }: RunAction): boolean =>
  kind === 'join' || kind === 'leave';

export const startsClients = ({ kind }: RunAction): boolean =>
  kind === 'shop' || kind === 'workload';

/** Returns the one node that an action is applied to, or '' if it concerns links or the ring. */
export const nodeOf = ({ nodes, others }: Pick<RunAction, 'nodes' | 'others'>): string =>
  (nodes.length === 1 && others.length === 0 && nodes[0]) || '';

/** Returns the nodes that actions of some kinds were applied to, each once. */
export const nodesOf = (actions: readonly RunAction[], ...kinds: ActionKind[]): string[] =>
  [...new Set(actions.flatMap(({ kind, nodes }) => (kinds.includes(kind) ? nodes : [])))].sort();

/** Returns the nodes whose latest outage, which may last, has cost them their disks. */
export const emptiedNodes = (causes: readonly RunAction[]): string[] =>
  nodesOf(causes, 'erase').filter((node) => {
    const own = causes.filter((it) => isCrash(it) && nodeOf(it) === node);
    const outage = own.findLastIndex(({ fault }) => fault);
    return own.slice(Math.max(0, outage)).some(({ kind }) => kind === 'erase');
  });

/**
 * Returns the latest incident together with those that share its recovery, because each began before
 * the ring had recovered from the one before. The first of them began at `from_ms`.
 */
export function incidentSince(
  incidents: readonly Incident[],
  from_ms: number,
): Incident | undefined {
  const latest = incidents.at(-1);
  const joined = incidents.filter((it) => it.from_ms >= from_ms);
  if (!latest || !joined[0] || joined.length === 1) return latest;
  return {
    ...latest,
    from_ms: joined[0].from_ms,
    causes: joined.flatMap(({ causes }) => causes),
    rushes: joined.flatMap(({ rushes }) => rushes),
  };
}

/** Returns the faults of some incidents, without their joins and removals. */
export const faultsIn = (incidents: readonly Incident[]): RunAction[] =>
  incidents.flatMap(({ causes }) => causes.filter(({ fault }) => fault));
