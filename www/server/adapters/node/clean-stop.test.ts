import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { initSync, Peer } from '../../../pkg/dynamo_peer.js';
import { CleanStopNote } from './clean-stop';

const pathOf = (path) => fileURLToPath(new URL(path, import.meta.url));
const FIXTURES = pathOf('../../../../tests/fixtures');
initSync({ module: readFileSync(pathOf('../../../pkg/dynamo_peer_bg.wasm')) });

test('the sample of a note shows that its journal has lost one byte', () => {
  const journal = readFileSync(`${FIXTURES}/released/journals/9845da1/node-A.journal`);
  const node = { ring: 'kept', name: 'A', secret: '00112233445566778899aabbccddeeff' };
  const options = JSON.stringify({ ...node, clean_stop: new CleanStopNote(FIXTURES).read() });
  const isDamaged = (bytes) => {
    const peer = new Peer(options, bytes);
    const at = peer.journalDamagedAt();
    peer.free();
    return at !== undefined;
  };
  expect([journal, journal.subarray(0, -1)].map(isDamaged)).toEqual([false, true]);
});
