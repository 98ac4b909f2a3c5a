/** Replaces "not found" with a failure, if the key may be on running nodes that were not asked. */

import type { Peer, Reply } from '../peer.ts';
import { type Conflicts, cutOff } from './conflicts.ts';
import { failed } from './requests.ts';

export interface Read {
  key: Uint8Array;
  /** 0 is the ring's R. */
  r: number;
  send(): Promise<Reply>;
}

export interface Coordinator {
  /** Returns null while the node is not running. */
  peer(): Peer | null;
  conflicts: Conflicts;
  congested: number[];
}

export async function checkedRead(read: Read, coordinator: Coordinator): Promise<Reply> {
  // The node chooses whom to ask by what it suspects now.
  const skipped = skippedReplicas(read, coordinator);
  const reply = await read.send();
  if (reply.outcome !== 'got' || reply.versions?.length) return reply;
  const conflict = conflictOf(read, coordinator);
  if (conflict) return failed(reply.request, conflict, true);
  if (skipped.length === 0) return reply;
  const cause = `large values are holding up the traffic with ${skipped.join(', ')}`;
  const error = `the node cannot tell whether the key exists: ${cause}. Try again later`;
  return { ...failed(reply.request, error, false), reason: 'timeout' };
}

/** Returns the suspected replicas behind congested links, if fallback nodes must make up R. */
function skippedReplicas({ key, r }: Read, { peer, congested }: Coordinator): string[] {
  const node = peer();
  if (!node || congested.length === 0) return [];
  const [status, replicas] = [node.status(), Array.from(node.replicasOf(key))];
  const suspected = status.members.filter(({ id, is_up }) => !is_up && replicas.includes(id));
  if (replicas.length - suspected.length >= (r || status.r)) return [];
  return suspected.flatMap(({ id, name }) => (congested.includes(id) ? name : []));
}

function conflictOf({ key }: Read, { peer, conflicts }: Coordinator): string | null {
  const node = peer();
  if (!node || !conflicts.isRecent) return null;
  const [status, replicas] = [node.status(), Array.from(node.replicasOf(key))];
  return cutOff(conflicts.all, status) ?? conflicts.doubtOfAbsence(status, replicas);
}
