/** Which nodes a client can be served by, and why not by the others. */

import { nodesOf } from '../engine/actions';
import { isolatedNodes, replicasIn } from '../engine/members';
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

/** Nodes that cannot be reached, and why. */
export interface Absent {
  nodes: string[];
  how: Absence | 'mixed';
}

export function absentOf(facts: Facts, nodes: string[]): Absent {
  const [how, other] = new Set(nodes.map((name) => absenceOf(facts, name)));
  return { nodes, how: how && !other ? how : 'mixed' };
}

/** Whether a network partition drops the messages between two nodes, in either direction. */
export function areSeparated({ snap: { ring } }: Facts, one: string, other: string): boolean {
  const has = (side: number[], name: string): boolean =>
    side.some((index) => ring.nodes[index]?.name === name);
  return ring.cuts.some(
    ({ from, to }: Cut) => (has(from, one) && has(to, other)) || (has(from, other) && has(to, one)),
  );
}

export const replicasOf = ({ snap }: Facts, view: KeyView): string[] => replicasIn(snap.ring, view);

/** A replica that is leaving still counts at the nodes that have not heard of its removal. */
function possibleReplicasOf(facts: Facts, view: KeyView): string[] {
  const { actions, ring } = facts.snap;
  const leavers = nodesOf(actions, 'leave').filter((name) =>
    view.holders.some(
      ({ node, hint_for, versions }) =>
        ring.nodes[node]?.name === name && hint_for === undefined && versions.length > 0,
    ),
  );
  return [...new Set([...replicasOf(facts, view), ...leavers])];
}

/** Returns how many responses a coordinator can count at most. A node that does not report may give one. */
export function quorumAt(facts: Facts, coordinator: string): number {
  const { view, snap } = facts;
  const isStrict = view && snap.ring.quorum !== 'sloppy';
  const counted = isStrict ? possibleReplicasOf(facts, view) : namesOf(facts);
  return counted.filter((name) => mayRun(facts, name) && !areSeparated(facts, coordinator, name))
    .length;
}

export const largestQuorum = (facts: Facts): number =>
  Math.max(0, ...namesOf(facts).map((name) => (mayRun(facts, name) ? quorumAt(facts, name) : 0)));

export const canBeRead = (facts: Facts): boolean => largestQuorum(facts) >= facts.snap.ring.r;

const namesOf = ({ snap }: Facts): string[] => snap.ring.nodes.map(({ name }) => name);

const mayRun = ({ snap }: Facts, name: string): boolean =>
  !['crashed', 'left'].includes(snap.state.nodes[name]?.state ?? '');

/** Unlike `emptiedNodes`, this also finds a loss before the node's latest outage. */
export const hasLostDiskSince = ({ snap }: Facts, name: string, ms: number): boolean =>
  snap.actions.some(
    ({ kind, nodes, from_ms }) => kind === 'erase' && nodes.includes(name) && from_ms >= ms,
  );
