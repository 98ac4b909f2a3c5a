/** Tells the copies of one write from those of other writes of the same key. */

import type { KeyView, OpView, Version } from '../engine/types';
import { descendsFrom, hasMade, includes } from '../state/versions';
import type { Facts } from './facts';

export interface Hint {
  holder: string;
  owner: string;
}

export interface Copies {
  /** The nodes that store it for themselves, in the order of the preference list. */
  nodes: string[];
  hints: Hint[];
}

export const unique = <T>(items: readonly T[]): T[] => [...new Set(items)];

export const holdersOf = ({ nodes, hints }: Copies): string[] =>
  unique([...nodes, ...hints.map(({ holder }) => holder)]);

/** Returns the nodes that keep some hints, the replicas that those are for, and their number. */
export const tallyOf = (
  hints: readonly Hint[],
): { holders: string[]; owners: string[]; count: number } => ({
  holders: unique(hints.map(({ holder }) => holder)),
  owners: unique(hints.map(({ owner }) => owner)),
  count: hints.length,
});

/** Returns where any of these versions is stored. */
export function copiesOf(facts: Facts, view: KeyView, versions: readonly Version[]): Copies {
  const name = (index: number): string => facts.snap.ring.nodes[index]?.name ?? 'a former member';
  const copies: Copies = { nodes: [], hints: [] };
  for (const { node, hint_for, versions: stored } of view.holders) {
    if (!stored.some((one) => includes(versions, one))) continue;
    if (hint_for === undefined) copies.nodes.push(name(node));
    else copies.hints.push({ holder: name(node), owner: name(hint_for) });
  }
  return copies;
}

/** Returns the stored versions that a write has made: one for each of its coordinators. */
export function madeBy(view: KeyView, write: OpView): Version[] {
  const stored = view.holders.flatMap(({ versions }) => versions);
  const made = stored.filter((one) => hasMade(write, one));
  return [...new Map(made.map((one) => [one.id, one])).values()];
}

/** Whether another write has replaced the versions of this one, wherever they may still be. */
export function isSuperseded(facts: Facts, view: KeyView, write: OpView): boolean {
  const [made] = madeBy(view, write);
  // Real nodes also leave a tombstone out of `alive` if it is only concurrent with a value.
  const mayBeHidden = made?.deleted && facts.unreported && facts.versioning !== 'last-write-wins';
  if (mayBeHidden && !view.alive.some(({ clock }) => descendsFrom(clock, made.clock))) return false;
  if (made) return !view.alive.some((one) => hasMade(write, one));
  if (view.superseded.flat().includes(write.id)) return true;
  // The other versionings have clocks that can seem ordered when they are not.
  const [own] = facts.versioning === 'vector-clock' && !facts.unreported ? write.versions : [];
  return own !== undefined && view.alive.some(({ clock }) => descendsFrom(clock, own.clock));
}
