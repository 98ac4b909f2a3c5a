/** Chooses the node for a shopper's visit, by the rules of the simulated shop's load balancers. */

import { nodeForVisit } from '../../../pkg/dynamo_peer.js';
import { sideOf } from '../../../shared/links/partition';
import type { Reports } from '../../engine/peer/reports';
import { awayOf, SHOP } from '../../state/shop/scenario';
import { type Member, partitionOf } from '../observing/members';
import type { Send } from './shoppers';

const TIMEOUT_MS = 5_000;

/** Returns a function that sends the requests of one visit, all to the same node. */
export function connectVisit(
  reports: Reports | null,
  members: readonly Member[],
  cart: number,
  homes: string[],
): Send {
  const partition = partitionOf(members);
  const candidates = members.map(({ id, observed, absence }) => ({
    zone: reports?.view?.ring.nodes.find((node) => node.id === id)?.zone ?? '',
    is_ready:
      !absence && observed?.report?.node?.membership === 'member' && Boolean(reports?.isLinked(id)),
    side: partition && sideOf(partition, id),
  }));
  const seed = Math.random() * 2 ** 32;
  const node = members[nodeForVisit(candidates, cart, awayOf(SHOP) ?? 0, seed, homes) ?? -1];
  const send: Send = async (request) => {
    if (!reports || !node) throw new Error('No node is running.');
    return reports.call(node.id, 'request', request, TIMEOUT_MS);
  };
  send.via = node?.id;
  return send;
}
