/** The outlook of a picture that follows a key: its requests, hints, repairs and transfers. */

import { ROUNDING_MS } from '../../engine/actions';
import type { Question } from '../../engine/protocol';
import type { KeyTrace, TracedChange, TracedRequest } from '../../engine/types';
import { KeyHistory } from './key-history';
import { AHEAD_MS, type Engine, type Gap, type Mechanism, type Outlook, type Run } from './outlook';

const MECHANISMS: readonly string[] = ['handoff', 'read_repair', 'anti_entropy', 'transfer'];

/** Runs a replay that `start` makes up to a time. */
export type Tracer = (start: Question, to_ms: number) => Promise<KeyTrace>;

export interface FollowedKey {
  key: string;
  /** When the picture's requests begin, in the past or in the future. Later ones are not followed. */
  started_ms?: readonly number[];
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
  { key, started_ms = [] }: FollowedKey,
): Promise<Outlook & { trace: KeyTrace }> {
  const { now, until } = run.frame;
  const first_ms = Math.min(now, ...started_ms) - ROUNDING_MS;
  const last_ms = Math.max(now, ...started_ms) + ROUNDING_MS;
  const to_ms = Math.min(until, now + AHEAD_MS);
  const trace = await tracer(['traceKey', key, Math.max(0, first_ms)], to_ms);
  const history = new KeyHistory(trace);
  const requests = trace.requests.filter((request) => request.started_ms <= last_ms);
  const versions = new Set(
    [
      ...trace.changes.filter(({ at_ms }) => at_ms <= last_ms),
      ...requests.filter(({ is_read }) => !is_read),
    ].flatMap((one) => one.versions),
  );
  const moves = movesOf(history, [...versions]).filter(({ at_ms }) => at_ms >= now - ROUNDING_MS);
  const ends = requests.map((request) => lastEventOf(request) ?? trace.to_ms);
  const rest_ms = Math.max(now, ...ends, ...moves.map(({ at_ms }) => at_ms));
  const name = (node: number): string => run.nodeName(node);
  const recoveries = moves
    .filter(
      ({ isGain, hint_for, reason }) => isGain && hint_for === null && MECHANISMS.includes(reason),
    )
    .map(({ reason, node, peer, at_ms }) => ({
      mechanism: reason as Mechanism,
      to: name(node),
      from: peer === null ? undefined : name(peer),
      at_ms,
    }));
  const spentHints = moves.flatMap(({ node, hint_for, reason, versions }) =>
    hint_for !== null && reason === 'handoff' && versions.length === 0
      ? { holder: name(node), owner: name(hint_for) }
      : [],
  );
  const gaps = gapsOf(history, [...versions], name);
  return { from_ms: now, rest_ms, recoveries, spentHints, gaps, settings: run.settings, trace };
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
): (TracedChange & { isGain: boolean })[] {
  const stored = new Map<string, number[]>();
  return history.trace.changes.flatMap((change) => {
    const { node, hint_for, versions, reason } = change;
    const before = stored.get(`${node} ${hint_for}`) ?? [];
    const after = followed.filter((version) => history.has(versions, version));
    const isLater = reason === 'write' && versions.some((one) => !followed.includes(one));
    if (isLater && hint_for !== null && before.length === 0) return [];
    stored.set(`${node} ${hint_for}`, after);
    if (isLater || reason === 'garbage_collection' || after.join() === before.join()) return [];
    return { ...change, isGain: after.some((version) => !before.includes(version)) };
  });
}

function gapsOf(
  history: KeyHistory,
  followed: readonly number[],
  name: (node: number) => string,
): Gap[] {
  const { to_ms, versions } = history.trace;
  const own = history.copiesAt(to_ms).filter(({ hint_for }) => hint_for === null);
  return history.replicasAt(to_ms).flatMap((replica) => {
    const stored = own.find(({ node }) => node === replica)?.versions ?? [];
    // A replica without any copy may have collected the tombstone.
    const isCollected =
      stored.length === 0 &&
      own.every((copy) => copy.versions.every((one) => versions[one]?.value === null));
    const copies = followed
      .filter((version) => !history.has(stored, version))
      .flatMap((version) => history.copiesOf(version, to_ms));
    if (copies.length === 0 || (isCollected && own.length > 0)) return [];
    const holders = (owner: number | null): string[] => [
      ...new Set(copies.flatMap(({ node, hint_for }) => (hint_for === owner ? name(node) : []))),
    ];
    return { replica: name(replica), sources: holders(null), hinted: holders(replica) };
  });
}
