/** Passes the members' reported states to the observer, which derives the ring's actions. */

import type { RingObserver } from '../../../pkg/dynamo_peer.js';
import type { FaultChange } from '../../engine/types';
import { type Member, partitionOf } from './members';

/** `next_member` in `src/wasm/peer/ring_observer/faults.rs` reads it. */
function rowOf(member: Member, isPolled: boolean): number[] {
  const { id, state, absence, isLocal, observed } = member;
  const { incarnation, runtime, killed, node } = observed?.report ?? {};
  const { suspects = [], is_refilling } = node ?? {};
  const reach = [state === 'up', state === 'killed', isPolled, observed?.isSilent];
  const host = [Boolean(absence), isLocal, runtime === 'process'];
  const disk = [killed?.isErasing, killed?.isDiskLost, is_refilling];
  const head = [id, incarnation, observed?.reportedAt, ...reach, ...host, ...disk];
  return [...head.map(Number), suspects.length, ...suspects];
}

/** Returns null if nothing is new. Without a server, all members run in this browser. */
export function observeMembers(
  observer: RingObserver,
  now: number,
  members: readonly Member[],
  isPolled: (node: number) => boolean,
  hasServer: boolean,
): FaultChange | null {
  const names = members.map(({ name }) => name).join('\n');
  const rows = new Float64Array(members.flatMap((member) => rowOf(member, isPolled(member.id))));
  const [one = [], other = []] = partitionOf(members)?.sides ?? [];
  const sides = [new Uint32Array(one), new Uint32Array(other)] as const;
  return observer.onMembers(now, names, rows, ...sides, hasServer);
}
