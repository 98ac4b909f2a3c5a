/** Finds the less obvious causes of a request's result: a slow node, a timestamp or a merge. */

import { replicasIn } from '../engine/members';
import type { KeyView, OpView, Version } from '../engine/types';
import { countedAnswersOf } from '../state/acknowledgements';
import { itemsOf, returnedIn } from '../state/items';
import type { RingPort } from '../state/ring-port';
import { hasMade, includes } from '../state/versions';
import type { Delay, Of, ReturnedItem } from './statements';

/** Returns for whom a request has waited, if that was a slow node or one that was replaced. */
export function delayOf({ run }: RingPort, request: OpView): Delay | undefined {
  const { started_ms, via, coordinator, latency_ms: took_ms } = request;
  if (!coordinator || took_ms === undefined) return undefined;
  const counted = countedAnswersOf(request, run.snap?.ring.quorum === 'sloppy');
  const hasTimedOut = run.marks.some(
    ({ kind, node, at_ms }) =>
      kind === 'stand-in' &&
      node === run.nodeIndex(coordinator) &&
      at_ms > started_ms &&
      at_ms < started_ms + took_ms,
  );
  const timeout_ms = run.settings.replica_timeout_ms;
  const late = counted.filter((it) => it.stands_in_for && it.at_ms - started_ms > timeout_ms);
  if (hasTimedOut && late.length > 0) {
    const nodes = late.flatMap(({ stands_in_for }) => stands_in_for ?? []);
    return {
      is: 'timeout',
      coordinator,
      timeout_ms,
      nodes,
      fallbacks: late.map(({ node }) => node),
    };
  }
  // A node's slowness delays only the messages that it sends.
  const senders = counted.some(({ node }) => node !== via) ? [via, coordinator] : [];
  const others = counted.map(({ node }) => node).filter((node) => node !== coordinator);
  const isSlow = (node: string): boolean => run.frame.nodeSlow(run.nodeIndex(node)) > 1;
  const nodes = [...new Set([...senders, ...others])].flatMap((it) => (it && isSlow(it) ? it : []));
  return nodes.length > 0 ? { is: 'slow', took_ms, nodes } : undefined;
}

/** Returns the fallback nodes through which a read has missed the latest write, although R + W > N. */
export function fallbacksBehind({ requests, run }: RingPort, read: OpView): string[] {
  const writes = requests.filter(
    ({ kind, key, outcome, started_ms, latency_ms = 0 }) =>
      kind !== 'get' &&
      key === read.key &&
      outcome === 'ok' &&
      started_ms + latency_ms <= read.started_ms,
  );
  const write = writes.sort((one, other) => one.started_ms - other.started_ms).at(-1);
  const { n = Infinity, quorum } = run.snap?.ring ?? {};
  if (!read.stale || !write || write.need + read.need <= n) return [];
  const counted = [write, read].flatMap((one) => countedAnswersOf(one, quorum === 'sloppy'));
  return [...new Set(counted.flatMap(({ node, stands_in_for }) => (stands_in_for ? node : [])))];
}

/** Under last write wins, describes a successful write that an earlier one with a later timestamp hides. */
export function outdatedOf(
  port: RingPort,
  request: OpView,
  view: KeyView,
): Of<'outdated'> | undefined {
  const [own] = request.versions;
  const [winner] = view.alive;
  if (own?.timestamp_ms === undefined || winner?.timestamp_ms === undefined) return undefined;
  const write = port.requests.find((other) => other.kind !== 'get' && hasMade(other, winner));
  const isEarlier = !write || write.started_ms < request.started_ms;
  if (!isEarlier || winner.timestamp_ms <= own.timestamp_ms) return undefined;
  const { run } = port;
  const { coordinator = '' } = request;
  return {
    is: 'outdated',
    request,
    timestamp_ms: own.timestamp_ms,
    winner: { client: write?.client, value: winner.value, timestamp_ms: winner.timestamp_ms },
    slowClock: run.frame.nodeSkew(run.nodeIndex(coordinator)) < 0 ? coordinator : undefined,
  };
}

const itemsIn = (versions: readonly Version[]): string[] =>
  versions.flatMap(({ value }) => (typeof value === 'string' ? itemsOf(value) : []));

/** Returns the items of a merge that a sibling's writer had removed, as far as the page saw that. */
export function returnedBy({ requests, receipts }: RingPort, merge: OpView): ReturnedItem[] {
  const contextOf = (request?: OpView): Version[] =>
    receipts.find(({ id }) => id === request?.context)?.versions ?? [];
  const siblings = contextOf(merge);
  const returned = siblings.flatMap((sibling) => {
    const write = requests.find((other) => other.kind !== 'get' && hasMade(other, sibling));
    const edit = { before: itemsIn(contextOf(write)), after: itemsIn([sibling]) };
    const kept = itemsIn(merge.versions).filter((item) => itemsIn(siblings).includes(item));
    return returnedIn(kept, edit).map((item) => ({ item, client: write?.client }));
  });
  return returned.filter(({ item }, i) => returned.findIndex((it) => it.item === item) === i);
}

/** Returns the watched keys of which a node is a stale replica, and for which nobody keeps it a hint. */
export function unhintedStaleKeys(port: RingPort, node: string): string[] {
  const { snap } = port.run;
  const index = port.run.nodeIndex(node);
  return port.watched.filter((key) => {
    const view = port.viewOf(key);
    if (!snap || !view || view.unreported?.length) return false;
    const own = view.holders.find((it) => it.node === index && it.hint_for === undefined);
    const isStale = view.alive.some((version) => !includes(own?.versions ?? [], version));
    const isHinted = view.holders.some(({ hint_for }) => hint_for === index);
    return isStale && !isHinted && replicasIn(snap.ring, view).includes(node);
  });
}
