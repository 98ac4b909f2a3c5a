/** `Client.update` discards nothing that its caller has not seen. */

import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { ringApi } from '../server/http/routes/api';
import { Fake, got, SECRET, version } from '../server/http/routes/api-fake';
import { Client, type Codec, json, type Metadata, text } from './client';
import { inexactInteger } from './json-integers';

afterEach(() => vi.unstubAllGlobals());

const TYPE = 'content-type';

/** Returns a client of a node that has these siblings, and each put that reaches the node. */
function keyWith(siblings: [value: string, metadata: Metadata][], codec: Codec<unknown> = json) {
  const node = new Fake(got(...siblings.map(([value, metadata]) => version(value, { metadata }))));
  const puts: { value: string; metadata: Metadata }[] = [];
  node.put = async (_, value, metadata) => {
    puts.push({ value: text.decode(value), metadata });
    return { request: 1, outcome: 'put', context: 'c2' };
  };
  const api = ringApi({ ring: 'r', secret: SECRET, origins: [], node: () => node });
  vi.stubGlobal('fetch', (url: string, init: RequestInit) => api(new Request(url, init)));
  return { client: new Client({ nodes: ['a'], ring: 'r', secret: SECRET, codec }), puts };
}

test('an update keeps all metadata of all siblings, or fails before merge; rules always work', async () => {
  const value = fc.constantFrom('9', '10', '', 'ü');
  const type = fc.constantFrom('text/html', 'text/plain');
  const metadata = fc.record({ a: value, constructor: value, [TYPE]: type }, { requiredKeys: [] });
  const property = fc.asyncProperty(fc.array(metadata, { maxLength: 3 }), async (all) => {
    const { client, puts } = keyWith(all.map((one) => ['1', one as Metadata]));
    const union = Object.assign({}, ...all);
    const losesNothing = all.flatMap(Object.entries).every(([name, one]) => union[name] === one);
    const merge = vi.fn(() => 2);
    const update = client.update('k', merge);
    if (losesNothing) {
      await update;
      expect(puts[0]?.metadata).toEqual({ [TYPE]: 'application/json', ...union });
    } else {
      await expect(update).rejects.toThrow(TypeError);
      expect([merge.mock.calls, puts]).toEqual([[], []]);
    }
    await client.update('k', merge, { metadata: { a: 'mine' }, contentType: 'text/x' });
    expect(puts.at(-1)?.metadata).toEqual({ a: 'mine', [TYPE]: 'text/x' });
  });
  await fc.assert(property, { numRuns: 60 });
});

test('each conflict names its option, whose function sees all versions', async () => {
  const { client, puts } = keyWith([
    ['1', { revision: '9', [TYPE]: 'text/html' }],
    ['1', { revision: '10', [TYPE]: 'text/plain' }],
  ]);
  await expect(client.update('k', () => 2, { metadata: {} })).rejects.toThrow(
    'conflict on the media type: "text/html" and "text/plain". Pass the option contentType',
  );
  await expect(client.update('k', () => 2, { contentType: 'text/x' })).rejects.toThrow(
    'conflict on the metadata revision: "9" and "10". Pass the option metadata',
  );
  await client.update('k', () => 2, {
    metadata: (all) => ({ revision: all.map(({ metadata }) => metadata.revision).join() }),
    contentType: (all) => all[1]?.contentType ?? '',
  });
  expect(puts).toEqual([{ value: '2', metadata: { revision: '9,10', [TYPE]: 'text/plain' } }]);
});

test('a media type that a header would change is an error', async () => {
  const { client, puts } = keyWith([['1', { [TYPE]: 'text/ü' }]]);
  await expect(client.update('k', () => 2)).rejects.toThrow(/cannot be kept.*contentType/);
  for (const contentType of ['', 'text/ü', ' text/x', () => undefined as never]) {
    await expect(client.update('k', () => 2, { contentType })).rejects.toThrow(
      'contentType: found',
    );
  }
  expect(puts).toEqual([]);
});

test('an integer that JSON would change fails an update, but not a get or another codec', async () => {
  const order = '{"name":"Jürgen","id":9007199254740993}';
  const { client } = keyWith([
    ['{}', {}],
    [order, {}],
  ]);
  const merge = vi.fn();
  const error = await client.update('k', merge).catch((thrown) => thrown);
  expect(String(error)).toMatch(/^TypeError: .*9007199254740993.*codec/);
  expect(merge).not.toHaveBeenCalled();
  expect((await client.get('k')).values).toHaveLength(2);
  const exact = keyWith([[order, {}]], text);
  await exact.client.update('k', ([value]) => value);
  expect(exact.puts[0]?.value).toBe(order);
});

test('the scan finds the integers whose source the engine’s parser does not reproduce', () => {
  const integer = fc.integer({ min: 40, max: 80 }).chain((bits) => {
    return fc.bigInt({ min: -(2n ** BigInt(bits)), max: 2n ** BigInt(bits) });
  });
  const tricky = fc.string({ unit: fc.constantFrom('"', '\\', '9007199254740993', 'e', '-') });
  const part = fc.oneof(
    integer.map(String),
    integer.map((digits) => `0.1${digits < 0 ? -digits : digits}`),
    tricky.map((one) => JSON.stringify({ [one]: one })),
    fc.json(),
  );
  const property = fc.property(fc.array(part, { maxLength: 4 }), (parts) => {
    const changed: string[] = [];
    JSON.parse(`[${parts}]`, (_, value, { source = '' }: { source?: string } = {}) => {
      const digits = source.replace(/^-/, '');
      if (/^\d+$/.test(digits) && JSON.stringify(Math.abs(value)) !== digits) changed.push(source);
      return value;
    });
    expect(inexactInteger(`[${parts}]`)).toBe(changed[0]);
  });
  fc.assert(property, { numRuns: 500 });
});

test.each(['9007199254740993.0', '9007199254740993e0', '-9007199254740993', '1e400', '-1E+400'])(
  '%s is an integer that would change',
  (source) => expect(inexactInteger(`{"id":${source},"price":1.0,"far":1e300}`)).toBe(source),
);

test('the json codec can update whatever it has written', () => {
  const value = fc.oneof(fc.jsonValue(), fc.double(), fc.bigInt().map(Number));
  const property = fc.property(value, (one) => {
    expect(inexactInteger(text.decode(json.encode(one)))).toBeUndefined();
  });
  fc.assert(property, { numRuns: 500 });
  expect(inexactInteger(JSON.stringify(['"'.repeat(500_000), 2 ** 60]))).toBeUndefined();
});
