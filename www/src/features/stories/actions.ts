/** The actions of a run that can cause an anomaly, and which of them stood between two nodes. */

import { INSTANT_MS } from '../../engine/actions';
import type { ActionKind, RunAction } from '../../engine/types';
import { FAULTS, faultOf } from '../../state/faults';
import type { RunView } from '../../state/run-store';

const HARMLESS = [
  'duplicates',
  'restart',
  'resume',
  'repair-disk',
  'reconnect',
  'heal',
  'workload',
  'shop',
  'switch',
] as const;

export type CauseKind = Exclude<ActionKind, (typeof HARMLESS)[number]>;

const isCause = (kind: ActionKind): kind is CauseKind => HARMLESS.every((one) => one !== kind);

/** An action of the engine, with its nodes by index, as traces name them. */
export interface Action {
  kind: CauseKind;
  from_ms: number;
  /** Infinity while it lasts. */
  to_ms: number;
  /** Its node, or one side of the links that it affects. Empty if it affects all links. */
  nodes: number[];
  /** The other side of those links. */
  others: number[];
  /** False if it came with the scenario. */
  isOwn: boolean;
}

export interface Cause {
  action: Action;
  /** The node that needed another, and that other node. */
  link?: [number, number];
}

/** The kinds that take a node down. */
export const OUTAGES = (Object.keys(FAULTS) as CauseKind[]).filter(
  (kind) => faultOf({ kind })?.stopsNode,
);
export const DELAYS: readonly CauseKind[] = [
  'pause',
  'clog',
  'message',
  'slow',
  'slow-disk',
  'latency',
];
const BLOCKS: readonly CauseKind[] = [...OUTAGES, 'cut', 'clog', 'message'];

export function actionsOf(run: RunView): Action[] {
  const indices = (names: string[]) => names.map((name) => run.nodeIndex(name));
  const now = run.snap?.now ?? 0;
  // A rush is one action of the kind `traffic`, however often its rate has changed.
  const rushes = run.incidents
    .flatMap((incident) => incident.rushes.filter(({ from_ms }) => from_ms <= now))
    .map(({ from_ms, to_ms = Infinity, is_own }): RunAction => {
      const period = { from_ms, to_ms: to_ms <= now ? to_ms : undefined };
      return { kind: 'traffic', nodes: [], others: [], is_own, ...period };
    });
  const actions = [...run.actions.filter(({ shop }) => !shop), ...rushes];
  return actions
    .sort((one, other) => one.from_ms - other.from_ms)
    .flatMap(({ kind, from_ms, to_ms = Infinity, nodes, others, is_own: isOwn }) =>
      isCause(kind)
        ? { kind, from_ms, to_ms, nodes: indices(nodes), others: indices(others), isOwn }
        : [],
    );
}

function touches({ nodes, others }: Action, [a, b]: [number, number]): boolean {
  const separates = (one: number, other: number) => nodes.includes(one) && others.includes(other);
  if (others.length > 0) return separates(a, b) || separates(b, a);
  return nodes.length === 0 || nodes.includes(a) || nodes.includes(b);
}

/** Returns the actions of some kinds that affected a link, or its ends, during some time. */
export function affecting(
  actions: readonly Action[],
  kinds: readonly CauseKind[],
  link: [number, number],
  [from_ms, to_ms]: [number, number],
): Cause[] {
  const lasted = (one: Action) =>
    one.from_ms <= to_ms + INSTANT_MS &&
    (one.to_ms > from_ms || one.from_ms >= from_ms - INSTANT_MS);
  return actions
    .filter((one) => kinds.includes(one.kind) && lasted(one) && touches(one, link))
    .map((action) => ({ action, link }));
}

export const firstFound = (...candidates: Cause[][]): Cause[] =>
  candidates.find((causes) => causes.length > 0) ?? [];

export const blocking = (
  actions: readonly Action[],
  link: [number, number],
  time: [number, number],
): Cause[] => affecting(actions, BLOCKS, link, time);

/** Returns what kept one node from hearing from another. A delay counts only if nothing blocked. */
export function obstacles(
  actions: readonly Action[],
  link: [number, number],
  time: [number, number],
): Cause[] {
  return firstFound(
    blocking(actions, link, time),
    affecting(actions, [...DELAYS, 'loss', 'damage'], link, time),
    affecting(actions, ['leave'], link, [0, time[1]]),
  );
}
