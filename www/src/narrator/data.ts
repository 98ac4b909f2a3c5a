/** The statements about many keys at once: their writes, their reads, and the replicas that move. */

import { membersIn, replicasIn } from '../engine/members';
import type { BatchProgress, ReplicaMoves, RunAction } from '../engine/types';
import type { RingPort } from '../state/ring-port';
import type { Moves, Spread, Statement } from './statements';

/** Returns the running members with the highest and the lowest count, unless one is unknown. */
function spreadOf(
  port: RingPort,
  countOf: (node: string) => number | undefined,
): Spread | undefined {
  const { snap } = port.run;
  const isDown = (node: string): boolean => snap?.state.nodes[node]?.state === 'crashed';
  const members = snap ? membersIn(snap.ring).filter((node) => !isDown(node)) : [];
  const loads = members.map((node) => ({ node, count: countOf(node) ?? NaN }));
  loads.sort((one, other) => other.count - one.count);
  const [most, least] = [loads[0], loads.at(-1)];
  return most && least && loads.every(({ count }) => count >= 0)
    ? { most, least, isOfRunning: snap !== null && membersIn(snap.ring).some(isDown) }
    : undefined;
}

export const storedSpreadOf = (port: RingPort): Spread | undefined =>
  spreadOf(port, (node) => port.keysStoredOn(node));

export function latestBatchOf({ batches }: RingPort): BatchProgress | undefined {
  const fill = batches?.fills.at(-1);
  return batches?.reads && batches.reads.began_ms >= (fill?.began_ms ?? 0) ? batches.reads : fill;
}

export function batchStatement(port: RingPort, batch: BatchProgress): Statement {
  const { batches, run } = port;
  if (batch !== batches?.reads) return { is: 'fill', batch, stored: storedSpreadOf(port) };
  const answeredBy = (node: string): number => batches.answered[run.nodeIndex(node)] ?? 0;
  const statement = { is: 'reads', batch, answered: spreadOf(port, answeredBy) } as const;
  const view = batch.hot === undefined ? undefined : port.viewOf(batch.hot);
  if (!view || !run.snap) return statement;
  const replicas = replicasIn(run.snap.ring, view);
  const others = membersIn(run.snap.ring).filter((node) => !replicas.includes(node));
  const least = Math.min(...replicas.map(answeredBy));
  const othersMost = others.length > 0 ? Math.max(...others.map(answeredBy)) : undefined;
  return { ...statement, hot: { replicas, least, othersMost } };
}

/** Returns what a join or a removal moves, once the ring's health has it. */
export function movesOf(
  { hasManyKeys, run }: RingPort,
  { kind, nodes }: RunAction,
): Moves | undefined {
  const moves = hasManyKeys ? run.snap?.health?.rebalancing : undefined;
  const isOwn = ({ from, to }: ReplicaMoves): boolean => (kind === 'join' ? to : from) === nodes[0];
  return moves?.routes.some(isOwn) ? moves : undefined;
}

/** Returns who has sent records to a node since it lost its disk. */
export function refillOf({ run }: RingPort, node: string, lost_ms: number): ReplicaMoves[] {
  const index = run.nodeIndex(node);
  const senders = run.marks.flatMap(({ kind, at_ms, node: actor, peer }) => {
    if (at_ms < lost_ms) return [];
    if (kind === 'mended' && actor === index) return peer ?? [];
    return kind === 'hint-delivered' && peer === index ? (actor ?? []) : [];
  });
  return [...new Set(senders)].map((sender) => ({
    from: run.nodeName(sender),
    to: node,
    moved: senders.filter((other) => other === sender).length,
  }));
}
