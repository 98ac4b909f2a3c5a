/** Where discs stand: evenly apart, or, where each node has one place on the ring, there. */

import type { Snapshot } from '../../engine/protocol';
import type { Ring } from '../../engine/types';
import { SMALL_RING, zoneTints } from '../tint';

const ROUNDS = 40;
/** Among more nodes, each simply has the colour of its index. */
const TINTED_MAX = 24;

/** In turns, by node; nothing where some node has several places, or there are too many. */
export function turnsOf(
  { nodes, owners, partitions, ends }: Ring,
  nodesMax = SMALL_RING,
): number[] | null {
  const { length } = nodes;
  const owned = owners.filter((owner) => owner !== null);
  if (length > nodesMax || owned.length < 2 || new Set(owned).size < owned.length) return null;
  const turns: (number | undefined)[] = Array.from({ length });
  // A node's token is where its range ends.
  owners.forEach((owner, i) => {
    if (owner !== null) turns[owner] = ends?.[i] ?? (i + 1) / partitions;
  });
  // Who comes or goes has none, and stands where there is most room.
  for (let i = 0; i < length; i++)
    turns[i] ??= roomiest(turns.filter((turn) => turn !== undefined));
  return turns.map((turn = 0) => turn % 1);
}

function roomiest(taken: readonly number[]): number {
  const sorted = [...taken].map((turn) => turn % 1).sort((one, other) => one - other);
  let best = { from: 0, long: 0 };
  sorted.forEach((from, i) => {
    const long = (sorted[i + 1] ?? (sorted[0] ?? 0) + 1) - from;
    if (long > best.long) best = { from, long };
  });
  return best.from + best.long / 2;
}

/** The same, each so far from the next that discs do not touch. */
export function apart(turns: readonly number[], least: number): number[] {
  const moved = [...turns];
  const order = moved.map((_, i) => i).sort((a, b) => (turns[a] ?? 0) - (turns[b] ?? 0));
  const gap = Math.min(least, 1 / turns.length);
  for (let round = 0; round < ROUNDS; round++) {
    order.forEach((node, i) => {
      const next = order[(i + 1) % order.length] ?? node;
      const beyond = i + 1 === order.length ? 1 : 0;
      const short = gap - ((moved[next] ?? 0) + beyond - (moved[node] ?? 0));
      if (short <= 0) return;
      moved[node] = (moved[node] ?? 0) - short / 2;
      moved[next] = (moved[next] ?? 0) + short / 2;
    });
  }
  return moved;
}

/** Returns each node's given token, if all have exactly one. A node that has left keeps its place. */
export function givenTurns({ nodes, hash_space }: Ring): number[] | null {
  if (!hash_space || nodes.some(({ tokens }) => tokens?.length !== 1)) return null;
  const { low, high, start } = hash_space;
  return nodes.map(
    ({ tokens = [] }) => (start + ((tokens[0] ?? low) - low) / (high - low + 1)) % 1,
  );
}

/**
 * Returns the nodes' colours, unless each has that of its index. Once all colours are in use, a new
 * node takes the one that is furthest from it on the ring.
 */
export function tintsOf(
  snap: Pick<Snapshot, 'ring' | 'zones' | 'tints' | 'actions'> | null,
): number[] | undefined {
  const byZone = snap && zoneTints(snap);
  if (byZone) return byZone;
  const length = snap?.ring.nodes.length ?? 0;
  if (!snap || snap.tints || length <= SMALL_RING || length > TINTED_MAX) return snap?.tints;
  const turns = givenTurns(snap.ring);
  const tints = [...Array(SMALL_RING).keys()];
  for (let node = SMALL_RING; node < length; node++) {
    const turn = (i: number) => turns?.[i] ?? i / (node + 1);
    const nearest: number[] = [];
    tints.forEach((tint, other) => {
      const way = Math.abs(turn(node) - turn(other));
      nearest[tint] = Math.min(nearest[tint] ?? 1, way, 1 - way);
    });
    tints.push(nearest.indexOf(Math.max(...nearest)));
  }
  return tints;
}
