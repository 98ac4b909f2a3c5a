/** Handles a node that founded a ring by mistake, because `--join` and the secret were left out. */

import type { RingStatus } from '../../shared/generated/api.ts';
import type { Peer, PeerClass } from '../../shared/peer.ts';
import { BadFlag, type NodeFlags } from './flags.ts';
import { storedSecret } from './node-secret.ts';

/** Returns whether the node has founded a ring that no other node has ever joined. */
export function isSoleFounder({ membership, members }: RingStatus): boolean {
  return membership === 'member' && members.length === 1;
}

/** Returns whether the node stores any key, even a deleted one. */
export const hasData = ({ keys, deleted_keys }: RingStatus): boolean => keys + deleted_keys > 0;

/**
 * Returns whether a journal holds no ring, or only an empty one of one node, whatever its settings.
 * Throws like `checkJoin` if that ring has data.
 */
export function isUnusedRing(
  Peer: PeerClass,
  flags: NodeFlags,
  secret: string,
  journal: Uint8Array,
): boolean {
  const { ring, name, data } = flags;
  let peer: InstanceType<PeerClass> | undefined;
  try {
    peer = new Peer(JSON.stringify({ ring, name, secret: storedSecret(data) ?? secret }), journal);
  } catch {
    return false;
  }
  const [status, damagedAt] = [peer.status(), peer.journalDamagedAt()];
  peer.free();
  checkJoin(flags, status);
  const isAlone = isSoleFounder(status) || status.members.length === 0;
  return isAlone && !hasData(status) && damagedAt === undefined;
}

/** Returns whether the node has only an empty ring of its own, which it founded in another zone. */
export function isUnusedInOtherZone(peer: Peer, zone: string | undefined): boolean {
  const status = peer.status();
  const isUnused = isSoleFounder(status) && !hasData(status);
  const isOther = peer.statusDetails().zones[0]?.name !== zone;
  return isUnused && isOther && peer.journalDamagedAt() === undefined;
}

/** Refuses `--join` if it would mix the data of two rings. */
export function checkJoin({ name, data, join }: NodeFlags, status: RingStatus): void {
  if (join.length === 0 || !isSoleFounder(status) || !hasData(status)) return;
  throw new BadFlag(
    `${name} cannot join: it has founded a ring of its own, and ${data} holds data of that ring. ` +
      'Start it without --join and save the data with `ring export`. Then join with an empty ' +
      '--data folder, and run `ring import`.',
  );
}
