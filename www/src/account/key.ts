/** The account of a key's copies, for a fault that has hit no request. */

import type { KeyView } from '../engine/types';
import { shortened } from '../state/text';
import { makerOf } from '../state/versions';
import { copiesOf, holdersOf } from './copies';
import type { Facts } from './facts';
import { consequences, holdersText } from './placement';
import { replicasOf } from './reach';
import type { Sentences } from './sentences';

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
  const single = version?.deleted ? `the tombstone of ${key}` : `the newest version of ${key}`;
  return `${holdersText(facts, copies, sibling ? `concurrent versions of ${key}` : single)}.`;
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
  const opening = isBystander ? [`${node} is not a replica of ${keyText(facts)}.`] : [];
  const isStored = holdersOf(copies).length > 0;
  return {
    required: [...opening, newestText(facts, view)],
    optional: isStored ? consequences(facts, view, copies, write) : [],
  };
}
