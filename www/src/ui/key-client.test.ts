/** The form's choices and words. tests/screen/own-key.test.mjs runs it on both kinds of ring. */

import { expect, test } from 'vitest';
import { KeyClient, mergedMetadata, parseMetadata } from './key-client';
import { KeyForm } from './key-form';
import { placeText, resultText } from './key-words';

/** Each request succeeds, and takes a millisecond. */
function recordingClient() {
  const [sent, situation] = [[], { sides: [[...'ABCDE']], actions: [] }];
  const ring = {
    requests: () => sent,
    send: async (request) =>
      sent.unshift({ ...request, id: `r${sent.length}`, started_ms: sent.length, outcome: 'ok' }),
    show: async () => {},
    placement: () => ({ replicas: [...'EB'] }),
    nodes: () => [...'ABCD'],
    situation: () => situation,
  };
  const client = new KeyClient(ring);
  const put = async (choices = {}, key = 'k') => {
    await Object.assign(client, choices).send('put', key, 'v');
    return [sent[0].via, sent[0].context];
  };
  return { client, ring, sent, situation, put };
}

test('a context belongs to one client and key, and does not cross a partition', async () => {
  const { client, sent, situation, put } = recordingClient();
  expect([client.sides, await put()]).toEqual([[], [undefined, undefined]]);
  expect(await put({ chosenNode: 'D' })).toEqual(['D', 'r0']);
  situation.sides = [['E'], [...'AB'], [...'CD']];
  situation.actions = [
    { kind: 'cut', nodes: ['D'], from_ms: 0, to_ms: 2 },
    { kind: 'cut', nodes: [...'AB'], from_ms: 2 },
    { kind: 'cut', nodes: ['E'], from_ms: 8 },
    { kind: 'kill', from_ms: 9 },
  ];
  expect(client.sides.map(({ label }) => label)).toEqual(['A and B', 'C and D', 'E']);
  expect(await put()).toEqual(['B', 'r1']);
  expect(await put({ chosenSide: 'D', chosenNode: '' })).toEqual(['C', 'r1']);
  expect(await put()).toEqual(['C', 'r3']);
  sent[0].outcome = 'timeout';
  expect(await put()).toEqual(['C', 'r3']);
  expect(await put({}, 'other')).toEqual(['C', undefined]);
  expect(await put({ chosenName: 'Bob' })).toEqual(['C', undefined]);
  await expect(put({ chosenSide: 'E' })).rejects.toThrow('No node on this side');
  await expect(put({}, '')).rejects.toThrow('key: found 0 bytes, allowed 1 to 1024');
});

test('a first delete reads, a merge passes its get, and only a put has content', async () => {
  const { client, ring, sent } = recordingClient();
  ring.participant = () => 'K4';
  for (const kind of ['delete', 'delete', 'get']) await client.send(kind, 'k', 'v', { a: '1' });
  await client.merge({ id: 'g', key: 'k', versions: [{ value: 'a' }, { value: 'b, a' }] });
  const fields = ({ client, kind, context, value, metadata }) =>
    [client, kind, context, value, metadata].filter(Boolean).join(' ');
  expect(sent.map(fields).reverse()).toEqual([
    'K4 get',
    'K4 delete r0',
    'K4 delete r1',
    'K4 get',
    'K4 put g a, b',
  ]);
});

test('a merge keeps every value of a name in the metadata', () => {
  const siblings = [
    { metadata: { colour: 'red', size: 'M' } },
    {},
    { metadata: { colour: 'blue', size: 'M' } },
  ];
  expect(mergedMetadata(siblings)).toEqual({ colour: 'red, blue', size: 'M' });
});

test('a proposed merge is sent only by a put, which passes its get', async () => {
  const { ring, sent } = recordingClient();
  const form = new KeyForm({ ...ring, changed() {} });
  form.proposeMerge({
    id: 'g',
    key: 'k',
    versions: [{ value: 'a', metadata: { b: '1' } }, { value: 'c' }],
  });
  expect([form.isOpen, sent]).toEqual([true, []]);
  for (const _ of '12') await form.send('put');
  expect(sent).toMatchObject([
    { context: 'r0' },
    { context: 'g', value: 'a, c', metadata: { b: '1' } },
  ]);
});

test.each([
  ['another run', (form) => form.reset()],
  ['a refusal', (form) => form.send('put')],
])('after %s, a put does not pass the get of a proposed merge', async (_, end) => {
  const { ring, sent } = recordingClient();
  const send = (request) =>
    request.context ? Promise.reject(new Error('unknown context')) : ring.send(request);
  const form = new KeyForm({ ...ring, send, changed() {} });
  form.proposeMerge({ id: 'g', key: 'k', versions: [{ value: 'a' }] });
  await end(form);
  await form.send('put');
  expect(sent).toMatchObject([{ value: 'a' }]);
});

test('metadata is a list of names and values', () => {
  expect(parseMetadata('  ')).toEqual({});
  expect(parseMetadata(' é = 1,5 kg, url=a=b,none=')).toEqual({
    é: '1,5 kg',
    url: 'a=b',
    none: '',
  });
  for (const text of ['red', '=1', 'a=1, =2', 'a=1, a=2'])
    expect(() => parseMetadata(text)).toThrow(/^metadata: found/);
});

test('a hash is a share of the ring', () => {
  expect(placeText({ hash: 'f'.repeat(32), replicas: [] })).toBe('99% round the ring.');
  expect(placeText({ hash: '4'.padEnd(32, '0'), replicas: ['A'] })).toBe(
    '25% round the ring. Replica: A.',
  );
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
  [{ context: 'ABCD', kind: 'delete' }, 'k was deleted. The delete supersedes 4 versions.'],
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
