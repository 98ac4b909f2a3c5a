/** The contexts that clients keep, against the journal of the ring that issued them. */

import { createHash, createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { initSync, Peer } from '../pkg/dynamo_peer.js';
import type { Reply } from './generated/api';

const read = (path: string): Buffer => readFileSync(new URL(path, import.meta.url));
initSync({ module: read('../pkg/dynamo_peer_bg.wasm') });

const RING = { ring: 'kept', secret: '00112233445566778899aabbccddeeff' };
const JOURNAL = read('../../tests/fixtures/released/journals/9845da1/node-A.journal');
/** Each is from a read of the two siblings of `KEY`. */
const SAMPLES: Record<'3' | '4', string> = JSON.parse(
  read('../../tests/fixtures/contexts.json').toString(),
);
const KEY = new TextEncoder().encode('both');

function open(options: object, journal: Uint8Array = new Uint8Array()): Peer {
  const peer = new Peer(JSON.stringify({ name: 'A', ...options }), journal);
  onTestFinished(() => peer.free());
  return peer;
}

/** The node is alone, so its requests have a quorum of 1. */
function replyTo(peer: Peer, request: number): Reply | undefined {
  for (;;) {
    const { append, replies } = peer.pump();
    const reply = replies.find((one) => one.request === request);
    if (reply || !append) return reply;
    peer.durable(append.batch);
  }
}

test.each(['3', '4'] as const)('a delete with a context of format %s deletes', (format) => {
  const peer = open(RING, JOURNAL);
  const deleted = () => peer.state().keys.both?.map((version) => version.deleted === true);
  expect(Buffer.from(SAMPLES[format], 'base64url')[0]).toBe(Number(format));
  expect(deleted()).toEqual([false, false]);
  expect(replyTo(peer, peer.delete(KEY, SAMPLES[format], 1))?.outcome).toBe('put');
  expect(deleted()).toEqual([true]);
});

test('reads and writes return contexts with the ring’s tag, and without its id or secret', () => {
  const peer = open(RING, JOURNAL);
  const secret = Buffer.from(RING.secret, 'hex');
  const tag = createHmac('sha256', secret).update('dynamo context kept').digest().subarray(0, 4);
  const ringId = createHash('md5').update(`kept\0${RING.secret}`).digest();
  expect(JOURNAL.includes(ringId)).toBe(true);
  const got = replyTo(peer, peer.get(KEY, 1));
  const put = replyTo(peer, peer.put(KEY, KEY, '', SAMPLES[3], 1));
  expect(got?.context).toBe(SAMPLES[4]);
  for (const reply of [got, put]) {
    const bytes = Buffer.from(reply?.context ?? '', 'base64url');
    expect([...bytes.subarray(0, 5)]).toEqual([4, ...tag]);
    expect([ringId, secret].filter((one) => bytes.includes(one.subarray(0, 4)))).toEqual([]);
  }
});

test.each([{ secret: 'f'.repeat(32) }, { ring: 'other' }])(
  'a ring with %j refuses the context',
  (difference) => {
    const peer = open({ ...RING, ...difference });
    const error = 'the context belongs to a different ring; read the key from this ring';
    expect(() => peer.put(KEY, KEY, '', SAMPLES[4], 1)).toThrow(error);
    expect(() => peer.delete(KEY, SAMPLES[4], 1)).toThrow(error);
  },
);
