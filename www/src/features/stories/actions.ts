/** The commands of a run that can cause an anomaly, and which of them stood between two nodes. */

import type { Fault } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import type { Entry } from '../../state/shop';

export type ActionKind =
  | 'kill'
  | 'erase'
  | 'restore'
  | 'pause'
  | 'slow'
  | 'skew'
  | 'full-disk'
  | 'failing-disk'
  | 'slow-disk'
  | 'cut'
  | 'clog'
  | 'message'
  | 'loss'
  | 'latency'
  | 'join'
  | 'leave';

export interface Action {
  kind: ActionKind;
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

/** The fields of all commands. */
interface Form {
  node?: string;
  name?: string;
  from?: string | string[];
  to?: string | string[];
  disk?: string;
  is?: string;
  do?: string;
}

/** The kinds that take a node down. */
export const OUTAGES: readonly ActionKind[] = ['kill', 'erase', 'restore', 'pause', 'failing-disk'];
export const DELAYS: readonly ActionKind[] = [
  'pause',
  'clog',
  'message',
  'slow',
  'slow-disk',
  'latency',
];
const BLOCKS: readonly ActionKind[] = [...OUTAGES, 'cut', 'clog', 'message'];
/** Times that differ by less are the same instant of the engine. */
export const INSTANT_MS = 4e-7;

/** Returns the action's kind, and that of its fault on the timeline if it has one. */
function kindsOf(command: string, form: Form): [ActionKind, string?][] {
  const crash = ({ lose: 'erase', old: 'restore' } as const)[form.disk ?? ''] ?? 'kill';
  const kinds: Record<string, [ActionKind, string?][]> = {
    crash: [[crash, 'crashed']],
    pause: [['pause', 'paused']],
    slow: [['slow', 'slow']],
    skew: [['skew', 'clock']],
    disk: form.is === 'well' ? [] : [[`${form.is}-disk` as ActionKind, 'disk']],
    cut: [['cut', 'cut']],
    clog: [['clog', 'clog']],
    message: form.do === 'drop' || form.do === 'hold' ? [['message']] : [],
    network: [
      ['loss', 'loss'],
      ['loss', 'damage'],
      ['latency', 'latency'],
    ],
    join: [['join']],
    leave: [['leave']],
  };
  return kinds[command] ?? [];
}

export function actionsOf(run: RunView, faults: readonly Fault[], now: number): Action[] {
  const { script = [] } = JSON.parse(run.kept) as { script?: Entry[] };
  const indices = (names: string | string[] = []) => [names].flat().map((it) => run.nodeIndex(it));
  const actions = script.flatMap(({ at_ms, ...entry }, line) => {
    const [[command, form] = ['', {}]] = Object.entries(entry).filter(([, it]) => it) as [
      string,
      Form,
    ][];
    return (at_ms > now ? [] : kindsOf(command, form)).flatMap(([kind, faultKind]): Action[] => {
      const fault = faults.find(
        (one) =>
          one.kind === faultKind &&
          one.node === form.node &&
          Math.abs(one.from_ms - at_ms) < INSTANT_MS,
      );
      // Such a command changes nothing, unless it damages the disk of a node that is already down.
      if (faultKind && !fault && kind !== 'erase' && kind !== 'restore') return [];
      const to_ms = fault ? (fault.to_ms ?? Infinity) : at_ms;
      const [nodes, others] = [indices(form.node ?? form.name ?? form.from), indices(form.to)];
      return [{ kind, from_ms: at_ms, to_ms, nodes, others, isOwn: line >= run.given }];
    });
  });
  return actions.sort((one, other) => one.from_ms - other.from_ms);
}

function touches({ nodes, others }: Action, [a, b]: [number, number]): boolean {
  const separates = (one: number, other: number) => nodes.includes(one) && others.includes(other);
  if (others.length > 0) return separates(a, b) || separates(b, a);
  return nodes.length === 0 || nodes.includes(a) || nodes.includes(b);
}

/** Returns the actions of some kinds that affected a link, or its ends, during some time. */
export function affecting(
  actions: readonly Action[],
  kinds: readonly ActionKind[],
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
    affecting(actions, [...DELAYS, 'loss'], link, time),
    affecting(actions, ['leave'], link, [0, time[1]]),
  );
}
