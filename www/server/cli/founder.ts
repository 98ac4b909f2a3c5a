/** Handles a node that founded a ring by mistake: its folder was lost, or `--join` was left out. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { RingStatus } from '../../shared/generated/api.ts';
import { REDIAL_MS_MAX } from '../../shared/links/dialler.ts';
import type { PeerClass } from '../../shared/peer.ts';
import type { RingNode } from '../http/service.ts';
import { BadFlag, type NodeFlags } from './flags.ts';
import { storedSecret } from './node-secret.ts';

/** Long enough for the members of an existing ring to redial this node and probe it. */
const GRACE_MS = REDIAL_MS_MAX + 2_000;

/** Returns whether the node has founded a ring that no other node has ever joined. */
export function isSoleFounder({ membership, members }: RingStatus): boolean {
  return membership === 'member' && members.length === 1;
}

/**
 * Returns whether a journal holds only an empty ring of one node, whatever its settings.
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
  return isSoleFounder(status) && status.keys === 0 && damagedAt === undefined;
}

/** Refuses `--join` if it would mix the data of two rings. */
export function checkJoin({ name, data, join }: NodeFlags, status: RingStatus): void {
  if (join.length === 0 || !isSoleFounder(status) || status.keys === 0) return;
  throw new BadFlag(
    `${name} cannot join: it has founded a ring of its own, and ${data} holds data of that ring. ` +
      'Start it without --join and save the data with `ring export`. Then join with an empty ' +
      '--data folder, and run `ring import`.',
  );
}

/**
 * Wraps a founder that may belong to an existing ring. During its first seconds it delays scans
 * and "not found" until a member has had time to contact it.
 */
export function withGracePeriod(node: RingNode): RingNode {
  const { operator } = node;
  let isOver = false;
  const over = (async () => {
    const end = performance.now() + GRACE_MS;
    while (performance.now() < end && isSoleFounder(operator.status())) await sleep(100);
  })()
    // The node has stopped; the delayed requests report that themselves.
    .catch(() => undefined)
    .then(() => {
      isOver = true;
    });
  return {
    n: node.n,
    put: node.put.bind(node),
    delete: node.delete.bind(node),
    view: node.view.bind(node),
    async get(key, options) {
      if (isOver) return node.get(key, options);
      const reply = await node.get(key, options);
      if (reply.outcome === 'failed' || reply.context) return reply;
      await over;
      return node.get(key, options);
    },
    operator: {
      status: operator.status.bind(operator),
      remove: operator.remove.bind(operator),
      scan: (...query) => over.then(() => operator.scan(...query)),
    },
  };
}
