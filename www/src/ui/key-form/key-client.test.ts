/** The form's choices and words. tests/screen/own-key.test.mjs runs its client on both kinds of ring. */

import { expect, test } from 'vitest';
import { UiState } from '../../state/ui-state';
import { KeyClient } from './key-client';
import { placeText, resultText } from './key-words';

/** Each request succeeds, and takes a millisecond. */
function recordingClient(name?: string) {
  const [sent, situation] = [[], { sides: [[...'ABCDE']], actions: [] }];
  const nodes = [...'ABCDE'].map((name) => ({ name }));
  const states = Object.fromEntries([...'ABCD'].map((name) => [name, { state: 'up' }]));
  const run = {
    snap: { ring: { nodes }, state: { nodes: states } },
    spots: new Map([['k', { list: [4, 1] }]]),
    nodeName: (node) => nodes[node].name,
  };
  async function send(request) {
    const id = `r${sent.length}`;
    sent.unshift({ ...request, id, started_ms: sent.length, outcome: 'ok', versions: [{}] });
    return id;
  }
  const ring = { run, ui: new UiState(), requests: sent, receipts: sent, send, show() {} };
  const client = new KeyClient({ ...ring, situation: () => situation }, { name });
  const put = async (choices = {}, key = 'k') => {
    await Object.assign(client, choices).send('put', key, 'v');
    return [sent[0].via, sent[0].context];
  };
  return { client, sent, situation, put };
}

test('a context belongs to one client and key, and does not cross a partition', async () => {
  const { client, sent, situation, put } = recordingClient();
  expect([client.sides, await put()]).toEqual([[], [undefined, undefined]]);
  client.draft.via = 'D';
  expect(await put()).toEqual(['D', 'r0']);
  situation.sides = [['E'], [...'AB'], [...'CD']];
  situation.actions = [
    { kind: 'cut', nodes: ['D'], from_ms: 0, to_ms: 2 },
    { kind: 'cut', nodes: [...'AB'], from_ms: 2 },
    { kind: 'cut', nodes: ['E'], from_ms: 8 },
    { kind: 'kill', from_ms: 9 },
  ];
  expect(client.sides.map(({ label }) => label)).toEqual(['A and B', 'C and D', 'E']);
  expect(await put()).toEqual(['B', 'r1']);
  client.draft.via = '';
  expect(await put({ chosenSide: 'D' })).toEqual(['C', 'r1']);
  expect(await put()).toEqual(['C', 'r3']);
  sent[0].outcome = 'timeout';
  expect(await put()).toEqual(['C', 'r3']);
  expect(await put({}, 'other')).toEqual(['C', undefined]);
  expect(await put({ chosenName: 'Bob' })).toEqual(['C', undefined]);
  await expect(put({ chosenSide: 'E' })).rejects.toThrow('No node on this side');
  await expect(put({}, '')).rejects.toThrow('the key is empty; enter one');
});

test('a first delete reads, a kept sibling passes its get, and only a put has content', async () => {
  const { client, sent } = recordingClient('K4');
  for (const kind of ['delete', 'delete', 'get']) await client.send(kind, 'k', 'v', { a: '1' });
  for (const kept of [{ value: 'b,a ' }, { deleted: true }])
    await client.keep({ id: 'g', key: 'k', versions: [{}] }, kept);
  const fields = ({ client, kind, context, value, metadata }) =>
    [client, kind, context, value, metadata].filter(Boolean).join(' ');
  expect(sent.map(fields).reverse()).toEqual([
    'K4 get',
    'K4 delete r0',
    'K4 delete r1',
    'K4 get',
    'K4 put g b,a ',
    'K4 delete g',
  ]);
});

test('a hash is a share of the ring', () => {
  expect(placeText('f'.repeat(32), [])).toBe('99% round the ring.');
  expect(placeText('4'.padEnd(32, '0'), ['A'])).toBe('25% round the ring. Replica: A.');
});

const versions = (nodes: string) =>
  [...nodes].map((node, i) => ({ value: node, clock: { [node]: i + 1 } }));

test.each([
  [{ outcome: 'pending' }, 'Waiting for A…'],
  [{ outcome: 'timeout' }, 'The request timed out. It may still take effect.'],
  [{ outcome: 'timeout', kind: 'get' }, 'The request failed: late.'],
  [{ outcome: 'refused' }, 'The request failed: late.'],
  [{ kind: 'get' }, 'k was not found.'],
  [{ kind: 'get', versions: versions('A') }, 'k has the value:'],
  [{ kind: 'get', versions: versions('AB') }, 'k has 2 siblings:'],
  [
    { kind: 'get', versions: versions('ABA') },
    'k has 3 siblings, although their counters look ordered:',
  ],
  [{}, 'k was saved. The put supersedes nothing.'],
  [{ context: 'ABC' }, 'k was saved. The put supersedes “A”, “B” and “C”.'],
  [{ context: 'ABCD', kind: 'delete' }, 'The delete of k succeeded. It supersedes 4 versions.'],
  [{ context: 'd' }, 'k was saved. The put supersedes a tombstone.'],
  [{ context: 'forgotten' }, 'k was saved.'],
  [
    { versioning: 'last-write-wins' },
    'k was saved. The put supersedes every version with an earlier timestamp.',
  ],
])('the result of %j', ({ versioning = 'dotted', ...changes }, expected) => {
  const op = { kind: 'put', key: 'k', via: 'A', outcome: 'ok', error: 'late.', versions: [] };
  const earlier = [
    ...['ABC', 'ABCD'].map((id) => ({ id, versions: versions(id) })),
    { id: 'd', kind: 'delete' },
  ];
  expect(resultText({ ...op, ...changes }, earlier, versioning)).toBe(expected);
});
