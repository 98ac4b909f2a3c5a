/** The account of a key's copies, for a fault that has hit no request. */

import type { KeyView, LostWrite } from '../engine/types';
import { markNode } from '../state/node-marks';
import { shortened, valueText } from '../state/text';
import { makerOf, wasDeleted } from '../state/versions';
import { type Copies, copiesOf, holdersOf } from './copies';
import { type Facts, lossSince } from './facts';
import { consequences, holdersText } from './placement';
import { replicasOf } from './reach';
import type { Sentences } from './sentences';

export const VALUE_CHARS_MAX = 24;

export const isCart = ({ keyName }: Facts): boolean => /^cart[:-]/.test(keyName);

export const keyText = (facts: Facts): string =>
  isCart(facts) ? 'the cart' : shortened(facts.keyName);

/** Says who stores the versions that no other supersedes. */
export function newestText(facts: Facts, view: KeyView): string {
  const key = keyText(facts);
  const copies = copiesOf(facts, view, view.alive);
  if (holdersOf(copies).length === 0) {
    return facts.snap.live ? `No node has reported a copy of ${key}.` : `No node stores ${key}.`;
  }
  const [version, sibling] = view.alive;
  if (sibling) return siblingsText(facts, view, copies);
  const newest = lossOf(facts) ? `an older version of ${key}` : `the newest version of ${key}`;
  return `${holdersText(facts, copies, version?.deleted ? `the tombstone of ${key}` : newest)}.`;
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

/** Returns the key's lost write, unless a write has been acknowledged since. */
function lossOf(facts: Facts): LostWrite | undefined {
  const write = facts.requests.find(
    ({ key, kind, outcome }) => key === facts.view?.key && kind !== 'get' && outcome === 'ok',
  );
  if (write) return lossSince(facts, write.started_ms);
  return facts.view?.alive.length === 0 ? lossSince(facts, 0) : undefined;
}

/** Says that the key's last acknowledged write is lost, or that a deleted value is back. */
export function anomalyText(facts: Facts, view: KeyView): string {
  if (view.alive.some((one) => wasDeleted(facts.requests, view.key, one)))
    return 'That value was deleted, but it is back, because no tombstone is left.';
  const loss = lossOf(facts);
  if (!loss) return '';
  const what =
    loss.value === null
      ? 'delete'
      : `write of “${shortened(valueText(loss.value), VALUE_CHARS_MAX)}”`;
  return `The acknowledged ${what} is lost.`;
}

export function keyAccount(facts: Facts, view: KeyView): Sentences {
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
  const isBystander = node && !involved.includes(node);
  const opening = isBystander ? [`${markNode(node)} is not a replica of ${keyText(facts)}.`] : [];
  const anomaly = anomalyText(facts, view);
  const isStored = holdersOf(copies).length > 0;
  return {
    required: [...(anomaly ? [] : opening), newestText(facts, view), ...(anomaly ? [anomaly] : [])],
    optional: isStored ? consequences(facts, view, copies, write) : [],
  };
}
