/** Finds the actions behind an anomaly, from what happened to the messages and copies of a key. */

import type { TracedCall, TracedChange, TracedRequest, TracedSuspicion } from '../../engine/types';
import {
  affecting,
  blocking,
  type Cause,
  type CauseKind,
  DELAYS,
  firstFound,
  OUTAGES,
  obstacles,
} from './actions';
import { endOf, type Facts } from './facts';

/** A queue can stay slow for about this long after its cause has ended. */
const BACKLOG_MS = 5000;

/** A suspicion outlasts its fault until gossip corrects it. */
function ofSuspicion(
  { moment }: Facts,
  { node, whom, since_ms }: TracedSuspicion,
  at_ms: number,
): Cause[] {
  const silence = moment.config.suspect_after_ms;
  const during = (from_ms: number): [number, number] => [from_ms, Math.max(at_ms, since_ms)];
  return firstFound(
    blocking(moment.actions, [node, whom], during(at_ms)),
    obstacles(moment.actions, [node, whom], during(since_ms - moment.timeout_ms)),
    obstacles(moment.actions, [node, whom], during(since_ms - silence)),
  );
}

function ofSilence(facts: Facts, call: TracedCall, at_ms: number): Cause[] {
  const { actions, timeout_ms } = facts.moment;
  const { from, node, sent_ms, lost_ms, answered_ms, is_refused } = call;
  const time: [number, number] = [sent_ms, Math.min(at_ms, answered_ms ?? sent_ms + timeout_ms)];
  if (is_refused) {
    return firstFound(
      affecting(actions, ['full-disk'], [node, node], time),
      latestMove(facts, at_ms),
    );
  }
  if (lost_ms !== null) return obstacles(actions, [from, node], [sent_ms, lost_ms]);
  return answered_ms === null
    ? obstacles(actions, [from, node], time)
    : affecting(actions, DELAYS, [from, node], time);
}

/** Returns why a request had not heard from a node by some time. */
export function ofUnreached(
  facts: Facts,
  request: TracedRequest,
  node: number,
  at_ms: number,
): Cause[] {
  const calls = request.calls.filter((call) => call.node === node);
  if (calls.some(({ answered_ms }) => (answered_ms ?? Infinity) <= at_ms)) return [];
  if (calls.length > 0) return calls.flatMap((call) => ofSilence(facts, call, at_ms));
  const suspicions = request.suspicions.filter(({ whom }) => whom === node);
  const decisive = suspicions.filter((one) => one.node === request.coordinator);
  return (decisive.length > 0 ? decisive : suspicions).flatMap((one) =>
    ofSuspicion(facts, one, request.started_ms),
  );
}

function latestMove({ moment }: Facts, at_ms: number): Cause[] {
  const action = moment.actions.findLast(
    ({ kind, from_ms }) => (kind === 'join' || kind === 'leave') && from_ms <= at_ms,
  );
  return action ? [{ action }] : [];
}

/** Returns the joins and removals that have made two lists of replicas differ. */
function ofMove(
  facts: Facts,
  one: readonly number[],
  other: readonly number[],
  at_ms: number,
): Cause[] {
  const moved = [...one, ...other].filter((node) => !one.includes(node) || !other.includes(node));
  const own = moved.flatMap((node) =>
    affecting(facts.moment.actions, ['join', 'leave'], [node, node], [0, at_ms]).slice(-1),
  );
  return moved.length > 0 ? firstFound(own, latestMove(facts, at_ms)) : [];
}

/** Returns the joins and removals that a request's coordinator had not learned of by some time. */
function ofOldView(facts: Facts, request: TracedRequest, at_ms: number): Cause[] {
  const replicas = facts.replicasAt(at_ms);
  const answers = request.calls.filter(({ answered_ms }) => answered_ms !== null);
  const assumed = answers.map(({ node, fallback_for }) => fallback_for ?? node);
  const considered = [
    ...request.calls.map(({ node }) => node),
    ...request.suspicions.map(({ whom }) => whom),
  ];
  return firstFound(
    ofMove(facts, facts.replicasAt(request.started_ms), replicas, at_ms),
    ofMove(
      facts,
      [...assumed, ...replicas.filter((node) => considered.includes(node))],
      replicas,
      at_ms,
    ),
  );
}

export function ofLoss({ moment }: Facts, { node, at_ms, reason }: TracedChange): Cause[] {
  const kinds = reason === 'crash' ? OUTAGES : (['erase', 'restore'] as const);
  return affecting(moment.actions, kinds, [node, node], [at_ms, at_ms]).slice(-1);
}

export const ofOutage = ({ moment }: Facts, node: number, at_ms: number): Cause[] =>
  affecting(moment.actions, OUTAGES, [node, node], [at_ms, at_ms]);

/** Returns the removals that have left the ring with fewer than N members. */
export function ofShortRing(facts: Facts, at_ms: number): Cause[] {
  const { actions, n } = facts.moment;
  const removals = actions.filter(({ kind, from_ms }) => kind === 'leave' && from_ms <= at_ms);
  return facts.replicasAt(at_ms).length < n ? removals.map((action) => ({ action })) : [];
}

/** Returns why a replica does not store a version at some time. */
export function ofLack(facts: Facts, node: number, version: number, at_ms: number): Cause[] {
  const losses = facts
    .lossesOf(version, at_ms)
    .filter((one) => (one.hint_for ?? one.node) === node);
  const own = losses.findLast(({ hint_for }) => hint_for === null);
  if (own) return ofLoss(facts, own);
  const write = facts.writeOf(version);
  const hints = facts.copiesOf(version, at_ms).filter(({ hint_for }) => hint_for === node);
  const missed = write
    ? firstFound(ofUnreached(facts, write, node, at_ms), ofOldView(facts, write, at_ms))
    : [];
  return [
    ...missed,
    ...losses.flatMap((loss) => ofLoss(facts, loss)),
    ...hints.flatMap((hint) => blocking(facts.moment.actions, [hint.node, node], [at_ms, at_ms])),
  ];
}

/** Returns why no node stores a version any more. */
export function ofLostVersion(facts: Facts, version: number, at_ms: number): Cause[] {
  const losses = facts.lossesOf(version, at_ms);
  const end = losses.at(-1)?.at_ms ?? at_ms;
  return [
    ...losses
      .filter(({ node }) => !facts.replicasAt(end).includes(node))
      .flatMap((loss) => ofLoss(facts, loss)),
    ...facts.replicasAt(end).flatMap((node) => ofLack(facts, node, version, end)),
  ];
}

/** Returns why a read has not returned a version that existed, or had existed. */
export function ofMiss(facts: Facts, read: TracedRequest, version: number): Cause[] {
  const { n, r, w } = facts.moment;
  const [start, end] = [read.started_ms, endOf(read)];
  const [holders, replicas] = [facts.holdersOf(version, end), facts.replicasAt(start)];
  if (holders.length === 0) return ofLostVersion(facts, version, end);
  const answers = read.calls.filter(({ node }) => read.quorum.includes(node));
  const replaced = answers.flatMap(({ fallback_for }) => fallback_for ?? []);
  const unheard = [...holders.filter((node) => replicas.includes(node)), ...replaced];
  const direct = [
    ...answers.flatMap(({ node, fallback_for, sent_ms }) =>
      fallback_for === null ? ofLack(facts, node, version, sent_ms) : [],
    ),
    ...unheard.flatMap((node) => ofUnreached(facts, read, node, end)),
    ...ofOldView(facts, read, start),
  ];
  const write =
    direct.length === 0 && r + w > n && read.lacks.includes(version) && facts.writeOf(version);
  if (!write) return direct;
  // The quorums would have overlapped, had the write's not included a fallback node.
  const absent = write.calls.flatMap(({ fallback_for }) => fallback_for ?? []);
  return absent.flatMap((node) => ofUnreached(facts, write, node, endOf(write)));
}

/**
 * Returns what has filled a node's queue: its own slowness, or else more traffic together with all
 * that leaves fewer nodes to serve it. A join relieves the ring, and so does a partition, which
 * drops messages, so these count only on their own.
 */
export function ofBacklog({ moment }: Facts, node: number, at_ms: number): Cause[] {
  const past = moment.actions.filter(({ from_ms }) => from_ms <= at_ms);
  const recent = (...kinds: CauseKind[]) =>
    past
      .filter(({ kind, to_ms }) => kinds.includes(kind) && to_ms > at_ms - BACKLOG_MS)
      .map((action) => ({ action }));
  // A removal has no duration, but the ring stays smaller.
  const removals = past
    .slice(past.findLastIndex(({ kind }) => kind === 'join') + 1)
    .flatMap((action) => (action.kind === 'leave' ? { action } : []));
  const own = affecting(past, ['slow', 'pause'], [node, node], [at_ms - BACKLOG_MS, at_ms]);
  const others = [...recent(...OUTAGES, 'slow'), ...removals];
  return firstFound(
    [...firstFound(own, others), ...recent('traffic')],
    recent('cut', 'clog', 'join', 'leave'),
  );
}

export function ofFailure(facts: Facts, request: TracedRequest): Cause[] {
  const { actions, isSloppy, names } = facts.moment;
  const { via, forwards, calls, suspicions, started_ms } = request;
  const end = endOf(request);
  if (via === null) return names.flatMap((_, node) => ofOutage(facts, node, started_ms));
  const asked = calls.filter(({ fallback_for }) => isSloppy || fallback_for === null);
  const wanted = [...asked.map(({ node }) => node), ...suspicions.map(({ whom }) => whom)];
  const handlers = [via, ...forwards.map(({ node }) => node)];
  const ownFaults = request.is_read ? OUTAGES : [...OUTAGES, 'full-disk' as const];
  return firstFound(
    [
      ...wanted.flatMap((node) => ofUnreached(facts, request, node, end)),
      ...handlers.flatMap((node) => affecting(actions, ownFaults, [node, node], [started_ms, end])),
      ...forwards.flatMap(({ from, node, sent_ms }) =>
        blocking(actions, [from, node], [sent_ms, end]),
      ),
      ...ofShortRing(facts, started_ms),
    ],
    handlers.flatMap((node) => obstacles(actions, [via, node], [started_ms, end])),
    // A replica may answer a read, and then not acknowledge its blocking repair.
    (request.is_read ? asked : []).flatMap(({ node }) => [
      ...affecting(actions, ['full-disk'], [node, node], [started_ms, end]),
      ...obstacles(actions, [via, node], [started_ms, end]),
    ]),
  );
}

/** Returns the faults that have made a request take longer than usual. */
export function ofDelay({ moment: { actions } }: Facts, request: TracedRequest): Cause[] {
  const { via, forwards, calls, quorum, started_ms } = request;
  const time: [number, number] = [started_ms, endOf(request)];
  // Without a replacement in the quorum, nobody has waited for a silent node.
  const awaited = calls.filter(({ node }) =>
    calls.some((it) => quorum.includes(it.node) && (it.node === node || it.fallback_for === node)),
  );
  return [
    ...(via === null ? [] : affecting(actions, DELAYS, [via, via], time)),
    ...[...forwards, ...awaited].flatMap(({ from, node }) =>
      obstacles(actions, [from, node], time),
    ),
  ];
}
