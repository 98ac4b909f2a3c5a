/** Finds the last heartbeat that a node sent before it stopped. */

import type { GossipEvent } from '../../engine/types';
import { type GossipEntry, isNewer, NO_HEARTBEAT } from '../../state/shop/gossip';

/**
 * Returns the entry with which that heartbeat begins to spread, or nothing if no node has recorded
 * who told it. The entries must go on until the node's last messages have arrived.
 */
export function lastHeartbeatOf(
  about: number,
  entries: readonly GossipEntry[],
): GossipEvent | undefined {
  const down = entries.findLast((entry) => entry.kind === 'faults')?.down ?? {};
  const events = entries.filter((entry): entry is GossipEvent => entry.kind === 'heartbeat');
  // A number that only stopped nodes have will not spread.
  let last = NO_HEARTBEAT;
  for (const { node, heartbeat } of events) {
    if (node !== about && !(node in down) && isNewer(heartbeat, last)) last = heartbeat;
  }
  const hearings = events.filter(
    ({ heartbeat }) => !isNewer(heartbeat, last) && !isNewer(last, heartbeat),
  );
  if (hearings.every(({ from }) => from === undefined)) return undefined;
  return hearings.find(({ by }) => by !== undefined);
}
