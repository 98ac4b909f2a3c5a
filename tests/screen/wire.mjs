// What the real nodes of a test world really send and believe, read without the page's observer.

import { vi } from 'vitest';
import { Peer } from '../../www/pkg/dynamo_peer.js';

const HEADER_BYTES = 38;
/** By the first byte of a node's message, which follows a 0. */
const KINDS = { 3: 'store', 9: 'handoff', 11: 'digest' };

/** Decodes the headers of a packet by `src/wire/README.md`. */
export function* framesIn(packet) {
  let bytes = Buffer.from(packet);
  while (bytes.toString('latin1', 0, 4) === 'DYNF') {
    const [from, to, length] = [22, 26, 30].map((at) => bytes.readUInt32BE(at));
    const isOfNode = bytes[HEADER_BYTES] === 0;
    yield { from, to, kind: isOfNode ? KINDS[bytes[HEADER_BYTES + 1]] : undefined };
    bytes = bytes.subarray(HEADER_BYTES + length);
  }
}

/** Reads a running node's detector. Its host keeps the node private, but passes a call on to it. */
export function suspicionsOf(machine) {
  const spy = vi.spyOn(Peer.prototype, 'status');
  const { members = [] } = machine.status() ?? {};
  const [peer] = spy.mock.contexts;
  spy.mockRestore();
  return members.map((_, index) => peer.nodeView(index)).find(({ own }) => own)?.suspects ?? [];
}
