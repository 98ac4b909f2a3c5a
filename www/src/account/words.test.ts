/** The forms of the claims that tests/screen/transcript.txt does not show. */

import { expect, test } from 'vitest';
import { requestText, subjectOf } from '../state/clients';
import { plainText } from '../state/node-marks';
import { wordsOf } from './claims';
import { mechanismTexts } from './recovery';

const TERMS = { key: 'the cart', quoted: (value) => `“${value}”` };
const request = { client: 'Ann', kind: 'put' };
const node = 'A';
const nodes = ['A', 'B'];
const absent = { nodes, how: 'mixed' };
const unhinted = { nodes, holders: [], owners: [], count: 0 };

// biome-ignore format: one form to a line
const FORMS = [
  ['no-quorum', { r: 2, w: 3, most: 1 }, 'Reads and writes now fail: they need 2 and 3 nodes, and can reach only 1.'],
  ['no-quorum', { w: 3, most: 2, isOfKey: true }, 'Writes of the cart now fail: they need 3 replicas, and can reach only 2.'],
  ['no-quorum', { r: 3, most: 2 }, 'Reads now fail: they need 3 nodes, and can reach only 2.'],
  ['last-write-lost', { value: null }, 'The acknowledged delete is lost.'],
  ['pending', { request }, 'Ann’s write has no answer yet.'],
  ['also-hit', { nodes, fault: 'cut' }, 'A and B were cut off too.'],
  ['read-since', { read: { kind: 'get' } }, 'The timeout means “unknown”, and the read did not find it.'],
  ['gone', { request }, 'No node stores it. The write is gone.'],
  ['hidden', { absent }, 'A and B cannot be reached, so reads can miss it until one of them returns. Then it can appear, despite the timeout.'],
  ['twins', { count: 3 }, 'It had 3 coordinators, which made 3 concurrent versions.'],
  ['unsynced', { node }, 'A went down before its copy was on its disk.'],
  ['write-followed', { wasStale: true }, 'That was stale, and a write has followed.'],
  ['stored', { ...unhinted, what: 'write', despite: 'pending', isSuperseded: true }, 'So far, A and B store it, but another write has superseded it.'],
  ['stored', { ...unhinted, what: 'missed tombstone' }, 'A and B store a tombstone that the read lacks.'],
  ['siblings', { holders: nodes, versions: [{ deleted: true }], isBrief: true }, 'A and B have a concurrent tombstone.'],
  ['siblings', { holders: nodes, versions: [{}, {}], isBrief: true }, 'A and B have concurrent versions.'],
  ['not-stored', { when: 'so far' }, 'No node stores it so far.'],
  ['unreported', { silent: nodes }, 'No node has reported a copy, but A and B have not reported since.'],
  ['unreported', { silent: [], isOfKey: true }, 'No node has reported a copy of the cart.'],
  ['out-of-reach', { absent, it: { deleted: true }, replicas: nodes }, 'A and B cannot be reached, so a read can miss the tombstone until one of them returns.'],
  ['lacks-several', { nodes }, 'A and B lack some versions.'],
  ['delivered', { holders: ['D'], owners: nodes }, 'D has delivered its hint to A and B.'],
  ['fails-across', { nodes }, 'Across the partition, a read at A and B fails.'],
  ['can-repair', { nodes, once: { all: [], either: ['C', 'D', 'E'] } }, 'Anti-entropy can update A and B once C, D or E returns.'],
  ['not-reached', { by: 'transfer', nodes }, 'The transfer has not reached A and B yet.'],
  ['awaits-request', { nodes }, 'Anti-entropy and read repair are off, so A and B wait for a write.'],
  ['suspected', { node, count: 1, all: 2, reasons: ['timeout'] }, 'By now, 1 of 2 nodes suspects A, because requests to it timed out.'],
  ['filled', { node, count: 0, all: 0 }, 'A has no key to store.'],
  ['filled', { node, count: 0, all: 5 }, 'A has none of its 5 keys.'],
  ['draining', { node, absence: 'down', count: 2 }, 'A is down, and has 2 keys left.'],
  ['drained', { node, hasLoss: true }, 'A stores no key any more, and every remaining key has its replicas.'],
  ['copies-missing', { count: 1 }, '1 copy is missing.'],
  ['blocked', { work: 'news', absent }, 'A and B cannot be reached, and the news waits for them.'],
  ['blocked', { work: 'refill', absent }, 'A and B cannot be reached, so the refill waits for them.'],
  ['unfinished', { work: 'transfer', isSplit: true }, 'The transfer has not finished yet, and the partition lasts.'],
  ['unserved', { count: 2, all: 3 }, '2 keys are on no reachable node.'],
  ['restarts-empty', { count: 0, all: 2 }, 'It will restart empty. Only repairs and new writes can refill none of its 2 keys.'],
  ['inventory', { node, keys: 1, hints: 2 }, 'A is running, and stores 1 key and 2 hints.'],
  ['unshared', { count: 1, all: 2 }, '1 key has a version that no reachable replica stores.'],
] as const;

test.each(FORMS)('%s with %j', (is, fields, text) => {
  expect(plainText(wordsOf({ is, ...fields }, TERMS))).toBe(text);
});

test.each([
  ['An Nguyen', 'An Nguyen’s write', 'An Nguyen’s write'],
  ['the boss', 'the boss’s write', 'the boss’s write'],
  ['The shopper', 'the shopper’s write', 'The shopper’s write'],
  ['You', 'your write', 'Your write'],
  [undefined, 'the write', 'The write'],
])('only the page’s own names for a client change their case: %s', (client, inside, first) => {
  const request = { client, kind: 'put' };
  expect([requestText(request), subjectOf(request)]).toEqual([inside, first]);
});

test('a node that kept its own hint is not among the receivers of a transfer', () => {
  const gain = { mechanism: 'transfer', wasEmpty: true, isSuperseded: false, at_ms: 0 } as const;
  const recoveries = [
    { ...gain, to: 'D', isFromOwnHint: true },
    { ...gain, to: 'E', from: 'A' },
  ];
  expect(mechanismTexts(recoveries, [], true).map(([longest]) => plainText(longest))).toEqual([
    'D became a replica, and kept its hint as its own copy.',
    'A transfer reached E from A.',
  ]);
});
