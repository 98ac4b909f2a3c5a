/** The body of `GET /rings/RING`. */

import type { Peer } from '../peer.ts';

/** Where an own row's numbers stand in a frame: after the header, eight to a node. */
const FRAME = { header: 16, stride: 8, keys: 2, hints: 3 };

/** The ring as this node knows it, what it believes of the others, and how much it holds. */
export function viewOf(peer: Peer) {
  const ring = peer.ring();
  const row = FRAME.header + FRAME.stride * (ring.self ?? 0);
  const frame = peer.frame();
  const others = ring.nodes.filter(({ index }) => index !== ring.self);
  const beliefs = others.map(({ name, index }) => [name, peer.nodeView(index).state]);
  return {
    ...ring,
    beliefs: Object.fromEntries(beliefs) as Record<string, string>,
    keys: frame[row + FRAME.keys] ?? 0,
    hints: frame[row + FRAME.hints] ?? 0,
    counts: peer.counts(),
  };
}
