/** The account of a key's copies, for a fault that has hit no request. */

import { ROUNDING_MS } from '../engine/actions';
import type { KeyView, LostWrite, OpView } from '../engine/types';
import { hasMade, makerOf, wasDeleted } from '../state/versions';
import type { Claim } from './claims';
import { type Copies, copiesOf, holdersOf } from './copies';
import type { Facts } from './facts';
import { hasHarmed } from './harm';
import { consequences, stored } from './placement';
import { absentOf, isReachable, replicasOf } from './reach';
import type { KeySentences, Sentence } from './sentences';

/** Says who stores the versions that no other supersedes. */
export function newestOf(facts: Facts, view: KeyView): Claim {
  const copies = copiesOf(facts, view, view.alive);
  if (holdersOf(copies).length === 0)
    return facts.unreported ? { is: 'unreported', isOfKey: true, silent: [] } : { is: 'no-copy' };
  const [version, sibling] = view.alive;
  if (sibling) {
    const { length } = view.alive.filter((one) => copiesOf(facts, view, [one]).nodes.length > 0);
    const hasHintedSibling = length > 0 && length < view.alive.length;
    return {
      ...stored(facts, copies, length === 1 ? 'one sibling' : 'siblings'),
      hasHintedSibling,
    };
  }
  if (version?.deleted) return stored(facts, copies, 'tombstone');
  // The lost write may have been concurrent with the last one.
  const last = lastAcknowledged(facts);
  const isLast = version && last && hasMade(last, version);
  const isOlder = (lossOf(facts) && !isLast) || wasDeleted(facts.requests, view.key, version);
  return { ...stored(facts, copies, isOlder ? 'older' : 'newest'), value: version?.value };
}

const lastAcknowledged = ({ requests, view }: Facts): OpView | undefined =>
  requests.find(
    ({ key, kind, outcome }) => key === view?.key && kind !== 'get' && outcome === 'ok',
  );

/**
 * A later write supersedes a lost one even if it has timed out: by its context, or under last write
 * wins by its time. The list of losses does not show that.
 */
function isRewritten({ unreported, versioning, view, requests }: Facts, write: OpView): boolean {
  const isByTime = unreported && versioning === 'last-write-wins';
  const later = requests.filter(
    ({ key, kind, started_ms, context }) =>
      key === write.key &&
      kind === 'put' &&
      started_ms > write.started_ms &&
      (isByTime || context === write.id),
  );
  return Boolean(view?.alive.some((one) => makerOf(one, later)));
}

/** Returns the key's lost write, unless a write has been acknowledged since. */
function lossOf(facts: Facts): LostWrite | undefined {
  const write = lastAcknowledged(facts);
  const loss = facts.lost?.find(({ key }) => key === facts.view?.key);
  if (!write) return facts.view?.alive.length === 0 ? loss : undefined;
  const isCurrent = loss && (hasMade(write, loss) || loss.at_ms > write.started_ms);
  return isCurrent && !isRewritten(facts, write) ? loss : undefined;
}

/** Says that the key's last acknowledged write is lost, or that a deleted value is back. */
export function anomalyOf(facts: Facts, view: KeyView): Sentence {
  const revived = view.alive.find((one) => wasDeleted(facts.requests, view.key, one));
  if (revived) return { is: 'revived', value: revived.value };
  const loss = lossOf(facts);
  if (!loss) return undefined;
  const isEarlier = loss.at_ms < (facts.began_ms ?? 0) - ROUNDING_MS;
  return { is: 'last-write-lost', value: loss.value, isEarlier };
}

/** Describes a key of which no node has a copy, although none was lost. */
function emptyKey(facts: Facts, view: KeyView): Sentence[] {
  const { node, unreported } = facts;
  if (unreported || lastAcknowledged(facts)?.kind !== 'delete') return [newestOf(facts, view)];
  const isAbsent = node && !isReachable(facts, node);
  return [
    { is: 'no-copy', isCollected: true },
    isAbsent ? { is: 'no-old-copy', absent: absentOf(facts, [node]) } : undefined,
  ];
}

export function keyAccount(facts: Facts, view: KeyView): KeySentences {
  const { node, snap } = facts;
  const copies = copiesOf(facts, view, view.alive);
  const holders = view.holders.map((holder) => snap.ring.nodes[holder.node]?.name);
  const [version, sibling] = view.alive;
  const write = version && !sibling ? makerOf(version, facts.requests) : undefined;
  const involved = [
    ...replicasOf(facts, view),
    ...holders,
    ...(write?.answers.map((answer) => answer.node) ?? []),
  ];
  const isBystander = node && !involved.includes(node) && !hasHarmed(facts);
  const opening: Sentence = isBystander ? { is: 'not-replica', node } : undefined;
  const anomaly = anomalyOf(facts, view);
  if (holdersOf(copies).length === 0 && !anomaly)
    return { required: [opening, ...emptyKey(facts, view)] };
  const required = [anomaly ? undefined : opening, newestOf(facts, view)];
  // Of several siblings, the one with the fewest reachable copies is at risk.
  const [rarest] = view.alive
    .map((one) => ({ one, own: copiesOf(facts, view, [one]) }))
    .sort((a, b) => reachableIn(facts, a.own) - reachableIn(facts, b.own));
  const isAlike = JSON.stringify(rarest?.own) === JSON.stringify(copies) && view.alive.length > 1;
  const name = rarest && (sibling || lossOf(facts)) ? rarest.one : 'it';
  const it = isAlike ? 'them' : name;
  const optional = rarest ? consequences(facts, view, rarest.own, write, it) : [];
  return { harm: [anomaly], required, optional };
}

const reachableIn = (facts: Facts, { nodes }: Copies): number =>
  nodes.filter((name) => isReachable(facts, name)).length;
