import { afterEach, expect, test, vi } from 'vitest';
import { Client, type ClientOptions, type Metadata, text, type WriteOptions } from './client';

afterEach(() => vi.unstubAllGlobals());

const CONTEXT = { 'X-Dynamo-Context': 'ctx' };
const META = 'x-dynamo-meta-';
const networkError = (code: string) => () => {
  throw new TypeError('fetch failed', { cause: { code } });
};
const failed = (status: number, definite?: boolean) => () =>
  Response.json({ error: 'why', definite }, { status });
const sibling = (value: string, metadata = {}, clock: object = { A: 1 }) => ({
  value_base64: btoa(value),
  metadata,
  clock,
});

const REPLIES = {
  refused: networkError('ECONNREFUSED'),
  reset: networkError('ECONNRESET'),
  unavailable: failed(503, true),
  timeout: failed(504, false),
  unauthorized: failed(401),
  wrongRing: failed(404),
  proxy: () => new Response('<h1>Unavailable</h1>', { status: 503 }),
  otherServer: () => new Response('<h1>Welcome</h1>'),
  written: () => new Response(null, { status: 204, headers: CONTEXT }),
  milk: () => Response.json([sibling('milk')], { headers: CONTEXT }),
  missing: () => Response.json({}, { status: 404, headers: { 'X-Dynamo-Deleted': 'false' } }),
  dotted: () => Response.json({ versioning: 'dotted' }),
  timestamps: () => Response.json({ versioning: 'last-write-wins' }),
  described: () => {
    const all = [
      sibling('1', { 'content-type': 'text/x', owner: 'bob', shop: 'west' }),
      sibling('1', { owner: 'bob', note: '' }, { B: 2 }),
    ];
    return Response.json(all, { status: 300, headers: CONTEXT });
  },
  imported: () => Response.json([sibling('1', { note: 'x'.repeat(20_000) })], { headers: CONTEXT }),
  siblings: () => {
    const all = [sibling('1'), sibling('2'), sibling('1')];
    return Response.json(all, { status: 300, headers: CONTEXT });
  },
};
type Reply = keyof typeof REPLIES;

/** A client of the nodes a and b, whose requests get these replies in turn. */
function scripted(replies: Reply[], options: Partial<ClientOptions<unknown>> = {}) {
  const sent: string[] = [];
  const queries: URLSearchParams[] = [];
  /** The metadata headers of each put. */
  const stored: Metadata[] = [];
  vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
    const request = new Request(url, init);
    const context = request.headers.get('X-Dynamo-Context') ?? '-';
    const reply = REPLIES[replies[sent.length]!];
    sent.push(`${new URL(url).host} ${init.method} ${context} ${await request.text()}`.trim());
    queries.push(new URL(url).searchParams);
    const pairs = [...request.headers].filter(([name]) => name.startsWith(META));
    if (init.method === 'PUT') {
      stored.push(Object.fromEntries(pairs.map(([name, text]) => [name.slice(META.length), text])));
    }
    return reply();
  });
  const all = { nodes: ['a', 'b'], ring: 'r', secret: 'f'.repeat(32), attempts: 1, ...options };
  return { client: new Client({ ...all, sendSecret: true }), sent, queries, stored };
}

test.each<[Reply[], boolean, number]>([
  [['refused', 'unavailable'], true, 503],
  [['unauthorized'], true, 401],
  [['reset', 'refused'], false, 0],
  [['timeout', 'unauthorized'], false, 401],
  [['refused', 'proxy'], false, 503],
])('a write after %j: definite is %s', async (replies, definite, status) => {
  const { client, sent } = scripted(replies);
  await expect(client.put('k', 1)).rejects.toMatchObject({ name: 'DynamoError', definite, status });
  expect(sent).toHaveLength(replies.length);
});

test.each<Reply>(['reset', 'timeout', 'wrongRing', 'otherServer'])(
  'an update whose read fails with %s is definite',
  async (reply) => {
    const update = scripted([reply, reply]).client.update('k', () => 1);
    await expect(update).rejects.toMatchObject({ definite: true });
  },
);

test('an update merges distinct live siblings once, and retries the same write', async () => {
  const { client, sent } = scripted(['refused', 'siblings', 'reset', 'written']);
  const merge = vi.fn((values: unknown[]) => values);
  expect(await client.update('k', merge)).toEqual({ value: [1, 2], context: 'ctx' });
  expect(merge).toHaveBeenCalledOnce();
  expect(sent).toEqual(['a GET -', 'b GET -', 'b PUT ctx [1,2]', 'a PUT ctx [1,2]']);
});

test('a get returns every version with its metadata and clock, and equal values once', async () => {
  expect(await scripted(['described']).client.get('k')).toEqual({
    values: [1],
    versions: [
      {
        value: 1,
        metadata: { owner: 'bob', shop: 'west' },
        contentType: 'text/x',
        clock: { A: 1 },
      },
      { value: 1, metadata: { owner: 'bob', note: '' }, clock: { B: 2 } },
    ],
    context: 'ctx',
  });
  expect((await scripted(['missing']).client.get('k')).versions).toEqual([]);
});

test('a put encodes the metadata that a header would not preserve', async () => {
  const { client, stored } = scripted(['written']);
  await client.put('k', 1, { metadata: { a: 'ann', b: 'Jürgen', c: ' x\n', d: '\ufeff' } });
  expect(stored).toEqual([
    { a: 'ann', 'b*': "UTF-8''J%C3%BCrgen", 'c*': "UTF-8''%20x%0A", 'd*': "UTF-8''%EF%BB%BF" },
  ]);
});

test.each<[unknown, string]>([
  [{ Owner: 'ann' }, 'found the name "Owner", allowed a header name in lower case'],
  [{ 'content-type': 'text/html' }, 'only the codec may set'],
  [{ count: 1 }, 'metadata.count: found number, allowed a string'],
  [{ half: '\ud83e' }, 'unpaired surrogate'],
  [{ note: 'ü'.repeat(2_100) }, 'bytes of headers, allowed 12288'],
  [new Map([['owner', 'ann']]), 'found Map, allowed a plain object'],
])('a put refuses invalid metadata (%#) before it sends anything', async (metadata, message) => {
  const { client, sent } = scripted([]);
  await expect(client.put('k', 1, { metadata: metadata as Metadata })).rejects.toThrow(message);
  expect(sent).toEqual([]);
});

test('an update keeps the metadata of all siblings, unless it is given other', async () => {
  const { client, stored } = scripted(Array(3).fill(['described', 'written']).flat());
  await client.update('k', () => 2);
  await client.update('k', () => 2, { metadata: {} });
  await client.update('k', () => 2, {
    metadata: (versions) => ({ owner: versions.map(({ metadata }) => metadata.owner).join() }),
  });
  expect(stored).toEqual([{ owner: 'bob', shop: 'west', note: '' }, {}, { owner: 'bob,bob' }]);
});

test('an update writes nothing if it cannot keep the metadata, and its advice works', async () => {
  const { client, stored } = scripted(['imported', 'imported', 'written']);
  await expect(client.update('k', () => 2)).rejects.toThrow(/of k cannot be kept.*Pass other/);
  await client.update('k', () => 2, { metadata: { note: 'short' } });
  expect(stored).toEqual([{ note: 'short' }]);
});

test('a retried delete keeps the context of its one read', async () => {
  const { client, sent } = scripted(['milk', 'reset', 'refused', 'written'], { attempts: 2 });
  await client.delete('k');
  expect(sent).toEqual(['a GET -', 'a DELETE ctx', 'b DELETE ctx', 'a DELETE ctx']);
});

test('only an update, and a get that asks for it, trust fallback nodes', async () => {
  const replies: Reply[] = ['missing', 'missing', 'missing', 'written', 'milk', 'written'];
  const { client, queries } = scripted(replies);
  await client.get('k');
  await client.get('k', { trustFallbacks: true });
  await client.update('k', () => 1);
  await client.delete('k');
  expect(queries.map((query) => query.get('pr'))).toEqual([null, '0', '0', null, null, null]);
});

test.each(['update', 'delete'])('%s writes nothing if its read fails', async (method) => {
  const { client, sent } = scripted(['unavailable', 'unavailable']);
  const call = method === 'update' ? client.update('k', () => 1) : client.delete('k');
  await expect(call).rejects.toMatchObject({ status: 503, definite: true });
  expect(sent).toEqual(['a GET -', 'b GET -']);
});

test('a delete that finds nothing writes only under last write wins', async () => {
  const dotted = scripted(['missing', 'dotted', 'missing']);
  for (const key of 'kl') expect(await dotted.client.delete(key)).toEqual({ context: '' });
  expect(dotted.sent).toEqual(['a GET -', 'a GET -', 'a GET -']);
  const timestamps = scripted(['missing', 'timestamps', 'written']);
  await timestamps.client.delete('k');
  expect(timestamps.sent.at(-1)).toBe('a DELETE -');
});

test.each([
  [600, '400'],
  [10_000, null],
])('a client that waits %i ms gives a read the timeout %s', async (timeoutMs, expected) => {
  const { client, queries } = scripted(['missing'], { timeoutMs });
  await client.get('k');
  expect(queries[0]?.get('timeout_ms')).toBe(expected);
});

test('a value that the codec cannot represent is an error', async () => {
  const { client, sent } = scripted(['milk']);
  await expect(client.put('k', undefined)).rejects.toThrow('found undefined');
  await expect(client.put('k', { items: new Set([1]) })).rejects.toThrow('found a Set');
  await expect(client.put('k', 1, { signal: AbortSignal.abort() })).rejects.toThrow('aborted');
  expect(sent).toEqual([]);
  await expect(client.get('k')).rejects.toThrow('Use another codec');
  expect((await scripted(['milk'], { codec: text }).client.get('k')).values).toEqual(['milk']);
});

const METHODS: [string, (client: Client, options: WriteOptions) => Promise<unknown>][] = [
  ['get', (client, options) => client.get('k', options)],
  ['put', (client, options) => client.put('k', 1, options)],
  ['delete', (client, options) => client.delete('k', options)],
  ['update', (client, options) => client.update('k', () => 1, options)],
];

test.each(METHODS)('every option of %s reaches every node that is tried', async (name, call) => {
  const choices = [undefined, 1, 3];
  const all = choices.flatMap((r) =>
    choices.flatMap((w) => [undefined, 'given'].map((context) => ({ r, w, context }))),
  );
  for (const { r, w, context } of all) {
    const requests: Request[] = [];
    const { client } = scripted([]);
    vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
      requests.push(new Request(url, init));
      if (requests.length % 2 === 1) return REPLIES.refused();
      return init.method === 'GET' ? REPLIES.siblings() : REPLIES.written();
    });
    await call(client, { r, w, context });
    const reads = name === 'get' || name === 'update' || (name === 'delete' && !context);
    const read = { method: 'GET', r: r?.toString() };
    const method = name === 'delete' ? 'DELETE' : 'PUT';
    const write = { method, w: w?.toString(), context: reads ? 'ctx' : context };
    const seen = requests.map(({ method, url, headers }) => {
      const { r, w } = Object.fromEntries(new URL(url).searchParams);
      return { method, r, w, context: headers.get('X-Dynamo-Context') ?? undefined };
    });
    const expected = [reads ? [read, read] : [], name === 'get' ? [] : [write, write]];
    expect(seen).toEqual(expected.flat());
  }
});

test.each(METHODS)('a signal ends %s at whichever request is in progress', async (name, call) => {
  for (const last of name === 'get' || name === 'put' ? [1] : [1, 2]) {
    const [{ client }, stop] = [scripted([]), new AbortController()];
    let requests = 0;
    vi.stubGlobal('fetch', async (_: string, { signal }: RequestInit) => {
      if (++requests === last) stop.abort();
      signal?.throwIfAborted();
      return REPLIES.siblings();
    });
    await expect(call(client, { signal: stop.signal })).rejects.toThrow('aborted');
    expect(requests).toBe(last);
  }
});
