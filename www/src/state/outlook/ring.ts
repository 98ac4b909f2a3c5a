/** The outlook of a picture without a key: news that spreads, suspicions, and keys that move. */

import { changesMembership, ROUNDING_MS } from '../../engine/actions';
import type { TrialQuestion } from '../../engine/protocol';
import type {
  KeyView,
  Learning,
  LogEvent,
  Ring,
  RingHealth,
  RunAction,
  WorldState,
} from '../../engine/types';
import {
  AHEAD_MS,
  type Engine,
  type Mechanism,
  type MembershipChange,
  type Outlook,
  type Run,
} from './outlook';

/** The log keeps only its latest events, so the look reads it in strides. */
const STRIDE_MS = 5000;
const MARKS_MAX = 2000;
/** Each key's replicas take a query. */
const KEYS_MAX = 1000;

const MECHANISMS: Partial<Record<LogEvent['kind'], Mechanism>> = {
  'hint-delivered': 'handoff',
  mended: 'anti_entropy',
  moved: 'transfer',
};

export interface FollowedRing {
  /** The node that the visitor has broken or repaired. */
  node?: string;
  /** When the picture began. A change of membership that was complete by then is not its topic. */
  since_ms: number;
}

/** Looks ahead from the run's present, on a fork. */
export async function ringOutlook(
  { run, session }: { run: Run; session: Engine },
  { node, since_ms }: FollowedRing,
): Promise<Outlook> {
  const { now, until, nextEvent } = run.frame;
  const to_ms = Math.min(until, now + AHEAD_MS);
  const action = run.scheduled.findLast((one) => changesMembership(one) && one.from_ms <= to_ms);
  const stores = Object.values(run.snap?.state.nodes ?? {});
  const stored = [...new Set(stores.flatMap(({ keys }) => Object.keys(keys)))];
  const keys = stored.length <= KEYS_MAX ? stored : [];
  // A node that is about to join will get the next index.
  const indexOf = (name = ''): number => {
    const index = run.nodeIndex(name);
    return index < 0 && name === action?.nodes[0] ? run.frame.nodes : index;
  };
  const strides = Array.from({ length: Math.ceil((to_ms - now) / STRIDE_MS) }, (_, i) =>
    Math.min(to_ms, now + (i + 1) * STRIDE_MS),
  );
  const questions: TrialQuestion[] = [
    ...strides.flatMap((ms): TrialQuestion[] => [
      ['seek', ms],
      ['marks', nextEvent, MARKS_MAX],
    ]),
    ['ring'],
    ['state'],
    ['health'],
    ['learnings', Math.max(0, indexOf(action?.nodes[0]))],
    ['learnings', Math.max(0, indexOf(node))],
    ...keys.map((key): TrialQuestion => ['key', key]),
  ];
  const answers = await session.ask('peek', { from_ms: now, questions });
  const logs = answers
    .splice(0, 2 * strides.length)
    .flatMap((marks) => (marks ?? []) as LogEvent[]);
  const [ring, state, health, ofChange, ofNode, ...views] = answers as [
    Ring,
    WorldState,
    RingHealth,
    Learning[],
    Learning[],
    ...KeyView[],
  ];
  const name = (index = -1): string => ring.nodes[index]?.name ?? '';

  // In an empty ring, ranges move without any key.
  const moves = [...new Map(logs.map((mark) => [mark.id, mark])).values()].filter(
    ({ kind }) => stored.length > 0 && (kind in MECHANISMS || kind === 'received'),
  );
  const recoveries = moves.flatMap(({ kind, node, peer, at_ms }) => {
    const mechanism = MECHANISMS[kind];
    const [from, to] = kind === 'mended' ? [peer, node] : [node, peer];
    return mechanism ? { mechanism, from: name(from), to: name(to), at_ms } : [];
  });
  const change = action && changeOf(action, ofChange, state);
  // With keys, a complete change gives way to the fault. In an empty ring, it is all there is to see.
  const fresh_ms = stored.length > 0 ? now : since_ms;
  const running = Object.values(state.nodes).filter((one) => one.state === 'up');
  const isTopic =
    change &&
    (change.learnings.some(({ at_ms }) => at_ms >= fresh_ms) ||
      change.informed.length < running.length - Number(state.nodes[change.node]?.state === 'up') ||
      recoveries.some(({ mechanism }) => mechanism === 'transfer') ||
      health.outstanding.moving > 0);
  const noticed = node ? noticedOf(run.scheduled, node, ofNode, now) : [];
  const moments = [...moves, ...(isTopic ? change.learnings : []), ...noticed]
    .map(({ at_ms }) => at_ms)
    .filter((at_ms) => at_ms > now)
    .sort((one, other) => one - other);
  const replicasOf = ({ walk }: KeyView): string[] =>
    walk.flatMap(({ node, place = Infinity }) => (place <= ring.n ? name(node) : []));
  const replicas = new Map(keys.map((key, i) => [key, views[i] ? replicasOf(views[i]) : []]));
  // No event marks when a sender deletes the range that has moved, but it takes only a disk write.
  const moved_ms = recoveries.findLast(({ mechanism }) => mechanism === 'transfer')?.at_ms;
  const dropped_ms = moved_ms ? Math.min(to_ms, moved_ms + run.settings.request_timeout_ms) : now;
  return {
    from_ms: now,
    rest_ms: Math.max(moments.at(-1) ?? now, dropped_ms),
    spentHints: [],
    recoveries,
    gaps: [],
    settings: run.settings,
    ring: {
      change: isTopic ? change : undefined,
      noticed,
      replicas: keys === stored ? replicas : undefined,
      moments,
    },
  };
}

function changeOf(
  { kind, nodes: [node = ''], from_ms }: RunAction,
  learnings: readonly Learning[],
  state: WorldState,
): MembershipChange {
  const informed = Object.entries(state.nodes).flatMap(([name, { state, members }]) =>
    state === 'up' && name !== node && members?.includes(node) === (kind === 'join') ? name : [],
  );
  return {
    kind: kind === 'join' ? 'join' : 'leave',
    node,
    at_ms: from_ms,
    learnings: learnings.filter((one) => one.kind === kind && one.at_ms >= from_ms - ROUNDING_MS),
    informed,
  };
}

/**
 * Returns each node's lasting suspicion while a fault lasts, and otherwise its first sign of life.
 * On a lossy network, later suspicions of a running node have nothing to do with the fault.
 */
function noticedOf(
  actions: readonly RunAction[],
  node: string,
  learnings: readonly Learning[],
  now: number,
): Learning[] {
  const isFaulty = actions.some(
    ({ fault, nodes, others, from_ms, to_ms = Infinity }) =>
      fault &&
      [...nodes, ...others].includes(node) &&
      from_ms <= now + ROUNDING_MS &&
      to_ms > now + ROUNDING_MS,
  );
  const beliefs = learnings.filter(({ kind }) => kind === 'failure' || kind === 'recovery');
  const observers = [...new Set(beliefs.map((one) => one.node))];
  return observers.flatMap((observer) => {
    const own = beliefs.filter((one) => one.node === observer);
    if (isFaulty) return own.slice(-1).filter(({ kind }) => kind === 'failure');
    const wasSuspected = own.findLast(({ at_ms }) => at_ms <= now)?.kind === 'failure';
    const first = own.find(({ kind, at_ms }) => kind === 'recovery' && at_ms > now);
    return wasSuspected && first ? first : [];
  });
}
