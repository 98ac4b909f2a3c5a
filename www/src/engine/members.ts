/** Who belongs to a ring. */

import { nodeOf } from './actions';
import type { Snapshot } from './protocol';
import type { KeyView, Ring, RunAction } from './types';

/** Returns whether the node has been removed. It may still be running, or have crashed before. */
export const hasLeft = ({ changes = [] }: Pick<Ring, 'changes'>, name: string): boolean =>
  changes.find(({ node }) => node === name)?.change === 'left';

/** Returns the names of the nodes that have not been removed. */
export const membersIn = (ring: Ring): string[] =>
  ring.nodes.flatMap(({ name }) => (hasLeft(ring, name) ? [] : name));

export const runningIn = ({ ring, state }: Pick<Snapshot, 'ring' | 'state'>): string[] =>
  membersIn(ring).filter((name) => state.nodes[name]?.state === 'up');

/** Returns the first N nodes of a key's preference list. */
export const replicasIn = (ring: Ring, { walk }: KeyView): string[] =>
  walk.flatMap(({ node, place = Infinity }) =>
    place <= ring.n ? (ring.nodes[node]?.name ?? []) : [],
  );

/** Returns the node that a partition between two sides separates from all others, if any. */
function isolatedBy<T>(one: readonly T[], other: readonly T[], ringSize: number): T | undefined {
  if (one.length + other.length !== ringSize) return undefined;
  return [one, other].find((side) => side.length === 1)?.[0];
}

/** Returns the nodes that a two-way partition separates from all others. */
export const isolatedNodes = ({ cuts, nodes }: Pick<Ring, 'cuts' | 'nodes'>): number[] =>
  cuts.flatMap(({ from, to, one_way }) =>
    one_way ? [] : (isolatedBy(from, to, nodes.length) ?? []),
  );

/** Returns the one node that an action is applied to or isolates, or else ''. */
export const nodeHitBy = (action: RunAction, ringSize: number): string =>
  action.kind === 'cut'
    ? (isolatedBy(action.nodes, action.others, ringSize) ?? '')
    : nodeOf(action);

/** Returns whether exactly these nodes are one side of a partition, so that `reconnect` ends it. */
export const isOneSide = ({ cuts }: Pick<Ring, 'cuts'>, nodes: readonly number[]): boolean =>
  cuts
    .flatMap(({ from, to }) => [from, to])
    .some((side) => side.length === nodes.length && side.every((node) => nodes.includes(node)));
