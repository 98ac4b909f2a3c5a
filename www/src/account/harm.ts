/** The worst things that a fault can do. An account begins with them. */

import { counted, plural } from '../../shared/prose.ts';
import { nodesOf, ROUNDING_MS } from '../engine/actions';
import type { KeyView, OpView } from '../engine/types';
import { nodeList } from '../state/node-marks';
import { includes, makerOf } from '../state/versions';
import { copiesOf, type Hint, madeBy } from './copies';
import { type Facts, keyText } from './facts';
import { unique } from './placement';
import { hasLostDiskSince, largestQuorum, replicasOf } from './reach';

const isStored = ({ snap }: Facts, key: string): boolean =>
  Object.values(snap.state.nodes).some(
    ({ keys, hints }) => key in keys || hints.some((hint) => hint.key === key),
  );

/** Returns the keys that have lost an acknowledged value during a what-if. */
export const lostKeysOf = ({ lost = [], began_ms = Infinity }: Facts): string[] =>
  lost.flatMap(({ key, value, at_ms }) =>
    value !== null && at_ms >= began_ms - ROUNDING_MS ? key : [],
  );

/** Counts the lost keys, unless the only one is in the picture, whose account tells of it. */
export function lostKeysText(facts: Facts): string {
  const lost = lostKeysOf(facts);
  if (lost.every((key) => key === facts.view?.key)) return '';
  const stored = Object.values(facts.snap.state.nodes).flatMap(({ keys }) => Object.keys(keys));
  const { size } = new Set([...stored, ...lost]);
  const share = `${lost.length === size && size > 1 ? 'All' : `${lost.length} of`} ${counted(size, 'key')}`;
  return lost.some((key) => isStored(facts, key))
    ? `${share} ${plural(lost.length, 'has', 'have')} lost an acknowledged write for good.`
    : `${share} ${plural(lost.length, 'is', 'are')} lost for good.`;
}

/** A title names only the faults that last, so one disk would seem to have lost the keys. */
export function lostDisksText(facts: Facts): string {
  const erased = nodesOf(facts.snap.actions, 'erase');
  const isTold = erased.length > 1 && lostKeysOf(facts).length > 0;
  return isTold ? `The disks of ${nodeList(erased)} were erased.` : '';
}

/** Names the requests for which no coordinator can reach a quorum. */
export function failuresText(facts: Facts): string {
  const { r, w, quorum } = facts.snap.ring;
  const most = largestQuorum(facts);
  const needs = [r, w].filter((need) => need > most);
  if (needs.length === 0) return '';
  const requests = needs.length > 1 ? 'Reads and writes' : r > most ? 'Reads' : 'Writes';
  const isOfKey = facts.view && quorum !== 'sloppy';
  const noun = plural(Math.max(...needs), isOfKey ? 'replica' : 'node');
  const wanted = `${unique(needs).join(' and ')} ${noun}`;
  const where = most > 0 && facts.snap.ring.cuts.length > 0 ? ' on any side of the partition' : '';
  const reached = most > 0 ? `only ${most}` : 'none';
  return `${requests}${isOfKey ? ` of ${keyText(facts)}` : ''} now fail: they need ${wanted}, and can reach ${reached}${where}.`;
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
export const hasHarmed = (facts: Facts): boolean =>
  Boolean(failuresText(facts) || lostHintsText(facts));

export function lostHintsText(facts: Facts): string {
  const { view, request, requests, outlook } = facts;
  const [newest] = view?.alive ?? [];
  const write = request && request.kind !== 'get' ? request : newest && makerOf(newest, requests);
  const justLost = outlook?.lostHints ?? [];
  const hints = justLost.length > 0 || !view ? justLost : missedHints(facts, view, write);
  if (hints.length === 0) return '';
  const holders = unique(hints.map(({ holder }) => holder));
  const owners = unique(hints.map(({ owner }) => owner));
  const what = hints.length > 1 ? `${hints.length} hints` : 'the hint';
  const disks = plural(holders.length, 'its disk', 'their disks');
  return `${nodeList(holders)} lost ${what} for ${nodeList(owners)} with ${disks}.`;
}
