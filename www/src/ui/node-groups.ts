/** Names several nodes in a sentence, and the sides of a network partition. */

import { listed } from '../../shared/prose.ts';
import type { Cut } from '../engine/types';
import { asZones, type Zone } from '../state/shop/zones';

/** A sentence counts the nodes if it would have to list more than these. */
export const NAMES_MAX = 5;
const RANGE_MIN = 4;
const SIDES_MAX = 4;

/** Replaces consecutive letters by a range, such as "A to F". */
function withRanges(names: readonly string[]): readonly string[] {
  if (names.length <= NAMES_MAX || !names.every((name) => /^[A-Z]$/.test(name))) return names;
  const runs: string[][] = [];
  for (const name of [...names].sort()) {
    const run = runs.at(-1);
    if (run?.at(-1)?.charCodeAt(0) === name.charCodeAt(0) - 1) run?.push(name);
    else runs.push([name]);
  }
  return runs.flatMap((run) => (run.length < RANGE_MIN ? run : `${run[0]} to ${run.at(-1)}`));
}

/** Returns "A, B and C", "A to F", "7 nodes" or, given the size of the ring, "all 12 nodes". */
export function groupOf(names: readonly string[], members?: number): string {
  if (names.length === members && members > 2) return `all ${members} nodes`;
  const parts = withRanges(names);
  return parts.length > NAMES_MAX ? `${names.length} nodes` : listed(parts);
}

/** Returns the nodes as the subject of a sentence, followed by the predicate that agrees. */
export function clause(
  names: readonly string[],
  one: string,
  many = one,
  members?: number,
): string {
  const subject = groupOf(names, members).replace(/^all (?=\d)/, 'All ');
  return `${subject} ${names.length === 1 ? one : many}`;
}

/** Returns the groups that cannot reach each other, or none if some messages can cross. */
export function sidesOf(cuts: readonly Cut[], members: readonly number[]): number[][] {
  const ends = cuts.map(({ from, to }) => [new Set(from), new Set(to)]);
  const sides = new Map<string, number[]>();
  for (const node of members) {
    const places = ends.map((both) => both.findIndex((end) => end.has(node)));
    if (places.includes(-1)) return [];
    const side = sides.get(places.join()) ?? [];
    side.push(node);
    sides.set(places.join(), side);
  }
  return cuts.some(({ one_way }) => one_way) ? [] : [...sides.values()];
}

export function partitionText(
  sides: readonly (readonly string[])[],
  zones: readonly Zone[] = [],
): string {
  const bySize = [...sides].sort((one, other) => one.length - other.length);
  const largest = bySize.pop() ?? [];
  const others = bySize.flat();
  if (others.length === 0) return 'The network is partitioned.';
  const named = [...bySize, largest].map((side) => asZones(zones, side));
  if (named.length === 2 && named[0]?.length) return `${clause(named[0], 'is', 'are')} cut off.`;
  if (named.every(({ length }) => length === 1)) return 'No data centre can reach another.';
  if (largest.length === 1) return 'No node can reach another.';
  if (others.length === bySize.length) {
    return `${clause(others, 'is', 'are each')} cut off from the other nodes.`;
  }
  if (sides.length === 2) {
    return `${groupOf(others)} are cut off from ${groupOf(largest).replace(/^\d+ nodes$/, 'the other $&')}.`;
  }
  const list = sides.length > SIDES_MAX ? '' : `: ${sides.map((side) => groupOf(side)).join('; ')}`;
  return `The network is partitioned into ${sides.length} groups${list}.`;
}
