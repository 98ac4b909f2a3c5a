/** Which nodes a client can be served by, and why not by the others. */

import { isolatedNodes } from '../engine/members';
import type { Cut, KeyView } from '../engine/types';
import type { Facts } from './facts';

export type Absence = 'down' | 'paused' | 'cut off' | 'removed' | 'not reporting';

const ABSENCES = { up: undefined, crashed: 'down', paused: 'paused', left: 'removed' } as const;

/** Returns why a node cannot be reached, or nothing if it can. */
export function absenceOf({ snap: { ring, state } }: Facts, name: string): Absence | undefined {
  const node = state.nodes[name];
  if (!node) return 'not reporting';
  const isIsolated = isolatedNodes(ring).some((index) => ring.nodes[index]?.name === name);
  return ABSENCES[node.state] ?? (isIsolated ? 'cut off' : undefined);
}

export const isReachable = (facts: Facts, name: string): boolean => !absenceOf(facts, name);

/** Whether a network partition drops the messages between two nodes, in either direction. */
export function areSeparated({ snap: { ring } }: Facts, one: string, other: string): boolean {
  const has = (side: number[], name: string): boolean =>
    side.some((index) => ring.nodes[index]?.name === name);
  return ring.cuts.some(
    ({ from, to }: Cut) => (has(from, one) && has(to, other)) || (has(from, other) && has(to, one)),
  );
}

/** Returns the first N nodes of the key's preference list. */
export const replicasOf = ({ snap: { ring } }: Facts, view: KeyView): string[] =>
  view.walk.flatMap(({ node, place = Infinity }) =>
    place <= ring.n ? (ring.nodes[node]?.name ?? []) : [],
  );

export const hasLostDiskSince = ({ snap }: Facts, name: string, ms: number): boolean =>
  snap.actions.some(
    ({ kind, nodes, from_ms }) => kind === 'erase' && nodes.includes(name) && from_ms >= ms,
  );
