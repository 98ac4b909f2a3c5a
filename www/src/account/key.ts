/** The account of a key's copies, for a fault that has hit no request. */

import { ROUNDING_MS } from '../engine/actions';
import type { KeyView, LostWrite, OpView } from '../engine/types';
import { markNode } from '../state/node-marks';
import { hasMade, makerOf, wasDeleted } from '../state/versions';
import { type Copies, copiesOf, holdersOf, quoted, versionText } from './copies';
import { type Facts, keyText } from './facts';
import { hasHarmed } from './harm';
import { consequences, holdersText } from './placement';
import { absenceOf, isReachable, replicasOf } from './reach';
import type { KeySentences } from './sentences';

/** Says who stores the versions that no other supersedes. */
export function newestText(facts: Facts, view: KeyView): string {
  const key = keyText(facts);
  const copies = copiesOf(facts, view, view.alive);
  if (holdersOf(copies).length === 0) {
    return facts.unreported ? `No node has reported a copy of ${key}.` : `No node stores ${key}.`;
  }
  const [version, sibling] = view.alive;
  if (sibling) return siblingsText(facts, view, copies);
  if (version?.deleted) return `${holdersText(facts, copies, `the tombstone of ${key}`)}.`;
  const older = `the older version ${quoted(facts, version?.value)}`;
  // The lost write may have been concurrent with the last one.
  const last = lastAcknowledged(facts);
  const isLast = version && last && hasMade(last, version);
  const isOlder = (lossOf(facts) && !isLast) || wasDeleted(facts.requests, view.key, version);
  return `${holdersText(facts, copies, isOlder ? older : `the newest version of ${key}`)}.`;
}

function siblingsText(facts: Facts, view: KeyView, copies: Copies): string {
  const key = keyText(facts);
  const { length } = view.alive.filter((one) => copiesOf(facts, view, [one]).nodes.length > 0);
  const holders = holdersText(
    facts,
    copies,
    `${length === 1 ? 'one version' : 'concurrent versions'} of ${key}`,
  );
  const isOnlyHinted = length > 0 && length < view.alive.length;
  return `${holders}.${isOnlyHinted ? ' A concurrent version exists only as a hint.' : ''}`;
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
export function anomalyText(facts: Facts, view: KeyView): string {
  const revived = view.alive.find((one) => wasDeleted(facts.requests, view.key, one));
  if (revived)
    return `The value ${quoted(facts, revived.value)} was deleted, but it is back, because no tombstone is left.`;
  const loss = lossOf(facts);
  if (!loss) return '';
  const what = loss.value === null ? 'delete' : `write of ${quoted(facts, loss.value)}`;
  const isEarlier = loss.at_ms < (facts.began_ms ?? 0) - ROUNDING_MS;
  return `The acknowledged ${what} ${isEarlier ? 'was lost before this what-if' : 'is lost'}.`;
}

/** Describes a key of which no node has a copy, although none was lost. */
function emptyTexts(facts: Facts, view: KeyView): string[] {
  const { node, unreported } = facts;
  if (unreported || lastAcknowledged(facts)?.kind !== 'delete') return [newestText(facts, view)];
  const absence = node && absenceOf(facts, node);
  return [
    `No node stores ${keyText(facts)}: it was deleted, and its tombstones have been collected.`,
    absence ? `${markNode(node)} is ${absence}, but has no old copy to bring back.` : '',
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
  const opening = isBystander ? [`${markNode(node)} is not a replica of ${keyText(facts)}.`] : [];
  const anomaly = anomalyText(facts, view);
  if (holdersOf(copies).length === 0 && !anomaly)
    return { required: [...opening, ...emptyTexts(facts, view)] };
  const required = [...(anomaly ? [] : opening), newestText(facts, view)];
  // Of several siblings, the one with the fewest reachable copies is at risk.
  const [rarest] = view.alive
    .map((one) => ({ one, own: copiesOf(facts, view, [one]) }))
    .sort((a, b) => reachableIn(facts, a.own) - reachableIn(facts, b.own));
  const isAlike = JSON.stringify(rarest?.own) === JSON.stringify(copies) && view.alive.length > 1;
  const name = rarest && (sibling || lossOf(facts)) ? versionText(facts, rarest.one) : 'it';
  const it = isAlike ? 'them' : name;
  const optional = rarest ? consequences(facts, view, rarest.own, write, it) : [];
  return { harm: [anomaly], required, optional };
}

const reachableIn = (facts: Facts, { nodes }: Copies): number =>
  nodes.filter((name) => isReachable(facts, name)).length;
