/** The worst things that a fault can do. An account begins with them. */

import { nodesOf, ROUNDING_MS } from '../engine/actions';
import type { KeyView, OpView } from '../engine/types';
import { includes, makerOf } from '../state/versions';
import { copiesOf, type Hint, madeBy, tallyOf } from './copies';
import type { Facts } from './facts';
import { hasLostDiskSince, largestQuorum, replicasOf } from './reach';
import type { Sentence } from './sentences';

const isStored = ({ snap }: Facts, key: string): boolean =>
  Object.values(snap.state.nodes).some(
    ({ keys = {}, hints }) => key in keys || hints.some((hint) => hint.key === key),
  );

/** Returns the keys that have lost an acknowledged value during a what-if. */
export const lostKeysOf = ({ lost = [], began_ms = Infinity }: Facts): string[] =>
  lost.flatMap(({ key, value, at_ms }) =>
    value !== null && at_ms >= began_ms - ROUNDING_MS ? key : [],
  );

/** Counts the lost keys, unless the only one is in the picture, whose account tells of it. */
export function lostKeys(facts: Facts): Sentence {
  const lost = lostKeysOf(facts);
  if (lost.every((key) => key === facts.view?.key)) return undefined;
  const stored = Object.values(facts.snap.state.nodes).flatMap(({ keys = {} }) =>
    Object.keys(keys),
  );
  const { size } = new Set([...stored, ...lost]);
  const areGone = !lost.some((key) => isStored(facts, key));
  return { is: 'keys-lost', count: lost.length, all: size, areGone };
}

/** A title names only the faults that last, so one disk would seem to have lost the keys. */
export function lostDisks(facts: Facts): Sentence {
  const nodes = nodesOf(facts.snap.actions, 'erase');
  const isTold = nodes.length > 1 && lostKeysOf(facts).length > 0;
  return isTold ? { is: 'disks-erased', nodes } : undefined;
}

/** Names the requests for which no coordinator can reach a quorum. */
export function noQuorum(facts: Facts): Sentence {
  const { r, w, quorum, cuts } = facts.snap.ring;
  const most = largestQuorum(facts);
  if (most >= Math.max(r, w)) return undefined;
  const needs = { ...(r > most && { r }), ...(w > most && { w }) };
  const isOfKey = Boolean(facts.view) && quorum !== 'sloppy';
  return { is: 'no-quorum', ...needs, most, isOfKey, isSplit: cuts.length > 0 };
}

/** Returns the hints of a write that are gone with their holders' disks, and are still missed. */
function missedHints(facts: Facts, view: KeyView, write: OpView | undefined): Hint[] {
  const versions = write ? madeBy(view, write) : [];
  if (!write || !versions.some((one) => includes(view.alive, one))) return [];
  const { nodes, hints } = copiesOf(facts, view, versions);
  const isErased = (name: string): boolean => hasLostDiskSince(facts, name, write.started_ms);
  const isMissed = (owner: string): boolean =>
    replicasOf(facts, view).includes(owner) &&
    !isErased(owner) &&
    !nodes.includes(owner) &&
    hints.every((hint) => hint.owner !== owner);
  return write.answers.flatMap(({ node: holder, stands_in_for: owner }) =>
    owner && isErased(holder) && isMissed(owner) ? { holder, owner } : [],
  );
}

/** Whether it would mislead to say that the visitor's node is no replica. */
export const hasHarmed = (facts: Facts): boolean => Boolean(noQuorum(facts) || lostHints(facts));

export function lostHints(facts: Facts): Sentence {
  const { view, request, requests, outlook } = facts;
  const [newest] = view?.alive ?? [];
  const write = request && request.kind !== 'get' ? request : newest && makerOf(newest, requests);
  const justLost = outlook?.lostHints ?? [];
  const hints = justLost.length > 0 || !view ? justLost : missedHints(facts, view, write);
  return hints.length > 0 ? { is: 'hints-lost', ...tallyOf(hints) } : undefined;
}
