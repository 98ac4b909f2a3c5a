/** Instantiates the wasm module of a real node. */

import module from '../../../pkg/dynamo_peer_bg.wasm';
import { instance } from '../../../pkg/dynamo_peer_each.js';
import type { PeerClass } from '../../../shared/peer.ts';

/**
 * Returns the `Peer` class of a new instance. Objects may share an isolate, and a trap leaves an
 * instance's memory in an unknown state, so instances are never shared.
 */
export function ownModule(): PeerClass {
  const { initSync, Peer } = instance();
  initSync({ module });
  // The generated types describe the result of `pump` only as an object.
  return Peer as unknown as PeerClass;
}
