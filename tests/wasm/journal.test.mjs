import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { startPeer } from './support/load.mjs';

test('a stored journal with settings opens with them, unless the options name others', () => {
  const { Peer } = startPeer();
  const file = new URL('../fixtures/released/journals/modes.journal', import.meta.url);
  const options = { ring: 'kept', secret: '00112233445566778899aabbccddeeff', name: 'A' };
  const open = (config) => new Peer(JSON.stringify({ ...options, config }), readFileSync(file));
  const stored = {
    n: 1,
    r: 1,
    w: 1,
    versioning: 'last-write-wins',
    quorum: 'strict',
    read_repair: 'blocking',
  };
  assert.deepEqual(open({}).settings(), stored);
  assert.equal(open({}).state().keys.greeting[0].value, 'hello');
  assert.deepEqual(open({ read_repair: true }).settings(), { ...stored, read_repair: true });
});

test('a stored journal with a zone opens in that zone', () => {
  const { Peer } = startPeer();
  const journal = readFileSync(new URL('../fixtures/zones/node-A.journal', import.meta.url));
  const options = { ring: 'kept', secret: '00112233445566778899aabbccddeeff', name: 'A' };
  const peer = new Peer(JSON.stringify(options), journal);
  assert.equal(peer.ring().nodes[0].zone, 'West');
  assert.equal(peer.state().keys.greeting[0].value, 'hello');
});
