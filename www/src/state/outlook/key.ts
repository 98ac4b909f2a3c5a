/** The outlook of a picture that follows a key: its requests, hints, repairs and transfers. */

import { INSTANT_MS, ROUNDING_MS } from '../../engine/actions';
import type { Question } from '../../engine/protocol';
import type { ChangeReason, KeyTrace, TracedChange, TracedRequest } from '../../engine/types';
import { KeyHistory } from './key-history';
import { AHEAD_MS, type Engine, type Gap, type Mechanism, type Outlook, type Run } from './outlook';

/** No event marks when a repaired copy is on disk. A healthy disk takes less than this. */
const SYNC_MS = 20;

const MECHANISMS: readonly string[] = ['handoff', 'read_repair', 'anti_entropy', 'transfer'];

/** Runs a replay that `start` makes up to a time. */
export type Tracer = (start: Question, to_ms: number) => Promise<KeyTrace>;

export interface FollowedKey {
  key: string;
  /** When the picture's requests begin, in the past or in the future. Later ones are not followed. */
  started_ms?: readonly number[];
  /** Picks the picture's requests, if it shows only some, or the move may have changed their times. */
  find?(trace: KeyTrace): readonly TracedRequest[];
}

export interface KeyOutlook extends Outlook {
  trace: KeyTrace;
  /** The changes in who stores the followed versions, up to the rest. */
  moves: TracedChange[];
}

export const tracerOf =
  (session: Engine): Tracer =>
  async (start, to_ms) => {
    let progress = await session.ask('replay', { slot: 'outlook', start, to_ms });
    while (progress.result === undefined)
      progress = await session.ask('replay', { slot: 'outlook', to_ms });
    return progress.result as KeyTrace;
  };

/** Looks ahead from the run's present. */
export async function keyOutlook(
  run: Run,
  tracer: Tracer,
  { key, started_ms = [], find }: FollowedKey,
): Promise<KeyOutlook> {
  const { now, until } = run.frame;
  const first_ms = Math.min(now, ...started_ms) - ROUNDING_MS;
  const to_ms = Math.min(until, now + AHEAD_MS);
  const trace = await tracer(['traceKey', key, Math.max(0, first_ms)], to_ms);
  const found = find?.(trace);
  const found_ms = found?.map((request) => request.started_ms) ?? [];
  const last_ms = Math.max(now, ...started_ms, ...found_ms) + ROUNDING_MS;
  const history = new KeyHistory(trace);
  const requests = found ?? trace.requests.filter((request) => request.started_ms <= last_ms);
  const versions = new Set(
    [
      ...trace.changes.filter(({ at_ms }) => at_ms <= last_ms),
      ...requests.filter(({ is_read }) => !is_read),
    ].flatMap((one) => one.versions),
  );
  const moves = movesOf(history, [...versions]).filter(({ at_ms }) => at_ms >= now - ROUNDING_MS);
  const ends = requests.map((request) => endOf(trace, request, requests));
  const name = (node: number): string => run.nodeName(node);
  // What happened at the instant of the move belongs to the previous account.
  const fresh = moves.filter(({ at_ms }) => at_ms > now);
  const gains = fresh.filter(
    ({ isGain, hint_for, reason }) => isGain && hint_for === null && MECHANISMS.includes(reason),
  );
  const changed_ms = Math.max(now, ...ends, ...moves.map(({ at_ms }) => at_ms));
  const rest_ms = pastWrites(trace, Math.max(changed_ms, durableAt(trace, gains)));
  const stored = history.copiesAt(rest_ms).flatMap((copy) => copy.versions);
  const isSuperseded = (old: number): boolean =>
    stored.some((one) => history.has([one], old) && !history.has([old], one));
  const recoveries = gains.map(({ reason, node, source, wasEmpty, versions: brought, at_ms }) => ({
    mechanism: reason as Mechanism,
    to: name(node),
    from: source === null ? undefined : name(source),
    isFromOwnHint: reason === 'transfer' && source === null,
    wasEmpty,
    isSuperseded: brought.every(isSuperseded),
    at_ms,
  }));
  const hintsEndedBy = (cause: ChangeReason, changes: readonly TracedChange[]) =>
    changes.flatMap(({ node, hint_for, reason, versions }) =>
      hint_for !== null && reason === cause && versions.length === 0
        ? { holder: name(node), owner: name(hint_for) }
        : [],
    );
  const spentHints = hintsEndedBy('handoff', fresh);
  const lostHints = hintsEndedBy(
    'lost_disk',
    moves.filter(({ at_ms }) => at_ms >= now - INSTANT_MS),
  );
  const gaps = gapsOf(history, [...versions], rest_ms, name);
  const { settings } = run;
  return { from_ms: now, rest_ms, recoveries, spentHints, lostHints, gaps, settings, trace, moves };
}

/** Returns when the repairs are on disk, so that a kill at rest cannot undo one, or else when the next request begins. */
function durableAt({ requests, to_ms }: KeyTrace, recoveries: readonly TracedChange[]): number {
  const last_ms = Math.max(...recoveries.map(({ at_ms }) => at_ms));
  const next = requests.find(({ started_ms }) => started_ms > last_ms);
  return Math.min(last_ms + SYNC_MS, to_ms, (next?.started_ms ?? Infinity) - 2 * ROUNDING_MS);
}

/** A read's late responses change nothing, so it does not wait for them once another write has begun. */
function endOf(
  trace: KeyTrace,
  request: TracedRequest,
  followed: readonly TracedRequest[],
): number {
  const { is_read, started_ms, finished_ms } = request;
  const end_ms = lastEventOf(request) ?? trace.to_ms;
  if (!is_read || finished_ms === null) return end_ms;
  const later = trace.requests.filter(
    (one) => !one.is_read && one.started_ms > started_ms && !followed.includes(one),
  );
  return Math.max(finished_ms, Math.min(end_ms, ...later.map((one) => one.started_ms)));
}

/** Returns the first time from `from_ms` on at which no write has reached only some of its nodes. */
function pastWrites({ requests, changes }: KeyTrace, from_ms: number): number {
  const spans = requests
    .filter(({ is_read }) => !is_read)
    .map(({ calls, versions }) => {
      const stores = changes.filter(
        (one) => one.reason === 'write' && one.versions.some((it) => versions.includes(it)),
      );
      return calls.flatMap(({ node }) => stores.find((one) => one.node === node)?.at_ms ?? []);
    })
    .filter((times) => times.length > 0)
    .map((times) => ({ first_ms: Math.min(...times), last_ms: Math.max(...times) }))
    .sort((one, other) => one.first_ms - other.first_ms);
  let rest_ms = from_ms;
  for (const { first_ms, last_ms } of spans)
    if (first_ms <= rest_ms) rest_ms = Math.max(rest_ms, last_ms);
  return rest_ms;
}

/** Returns the time of a request's last message, or nothing if its client still waits. */
function lastEventOf({ finished_ms, forwards, calls }: TracedRequest): number | undefined {
  if (finished_ms === null) return undefined;
  const times = [...forwards, ...calls].map(({ sent_ms, lost_ms, answered_ms, empty_ms }) =>
    Math.max(sent_ms, lost_ms ?? 0, answered_ms ?? 0, empty_ms ?? 0),
  );
  return Math.max(finished_ms, ...times);
}

/**
 * Returns the changes in who stores these versions, or their descendants. It leaves out the work of
 * later writes, with their hints, and the collection of tombstones.
 */
function movesOf(
  history: KeyHistory,
  followed: readonly number[],
): (TracedChange & { isGain: boolean; wasEmpty: boolean })[] {
  const stored = new Map<string, number[]>();
  return history.trace.changes.flatMap((change) => {
    const { node, hint_for, versions, reason } = change;
    const before = stored.get(`${node} ${hint_for}`) ?? [];
    const after = followed.filter((version) => history.has(versions, version));
    const isLater = reason === 'write' && versions.some((one) => !followed.includes(one));
    if (isLater && hint_for !== null && before.length === 0) return [];
    stored.set(`${node} ${hint_for}`, after);
    if (isLater || reason === 'garbage_collection' || after.join() === before.join()) return [];
    const isGain = after.some((version) => !before.includes(version));
    return { ...change, isGain, wasEmpty: before.length === 0 };
  });
}

function gapsOf(
  history: KeyHistory,
  followed: readonly number[],
  at_ms: number,
  name: (node: number) => string,
): Gap[] {
  const { versions } = history.trace;
  const all = history.copiesAt(at_ms);
  const own = all.filter(({ hint_for }) => hint_for === null);
  const ownVersions = own.flatMap((copy) => copy.versions);
  const isTombstone = (one: number): boolean => versions[one]?.value === null;
  // A hint may keep a value that is concurrent with the replicas' tombstones.
  const isDeleted =
    own.length > 0 &&
    ownVersions.every(isTombstone) &&
    all.every((copy) =>
      copy.versions.every((it) => isTombstone(it) || history.has(ownVersions, it)),
    );
  return history.replicasAt(at_ms).flatMap((replica) => {
    const stored = own.find(({ node }) => node === replica)?.versions ?? [];
    // A replica without any copy may have collected the tombstone.
    if (stored.length === 0 && isDeleted) return [];
    const lacked = followed.filter((version) => !history.has(stored, version));
    const missing = lacked
      .filter((old) =>
        lacked.every(
          (one) => one === old || !history.has([one], old) || !history.copiesOf(one, at_ms)[0],
        ),
      )
      .filter((version) => history.copiesOf(version, at_ms).length > 0);
    return missing.map((number) => {
      const copies = history.copiesOf(number, at_ms);
      const { id = '', value = null, clock = {} } = versions[number] ?? {};
      const version = value === null ? { id, deleted: true, clock } : { id, value, clock };
      const holders = (owner: number | null): string[] =>
        copies.flatMap(({ node, hint_for }) => (hint_for === owner ? name(node) : []));
      return {
        replica: name(replica),
        version,
        isEmpty: stored.length === 0,
        sources: holders(null),
        hinted: holders(replica),
      };
    });
  });
}
