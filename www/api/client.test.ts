import { afterEach, expect, test, vi } from 'vitest';
import { Client, type ClientOptions, text, type WriteOptions } from './client';

afterEach(() => vi.unstubAllGlobals());

const CONTEXT = { 'X-Dynamo-Context': 'ctx' };
const networkError = (code: string) => () => {
  throw new TypeError('fetch failed', { cause: { code } });
};
const failed = (status: number, definite?: boolean) => () =>
  Response.json({ error: 'why', definite }, { status });
const sibling = (value: string, deleted = false) => ({ value_base64: btoa(value), deleted });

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
  milk: () => new Response('milk', { headers: CONTEXT }),
  missing: () => Response.json({}, { status: 404, headers: { 'X-Dynamo-Deleted': 'false' } }),
  dotted: () => Response.json({ versioning: 'dotted' }),
  timestamps: () => Response.json({ versioning: 'last-write-wins' }),
  siblings: () => {
    const all = [sibling('1'), sibling('', true), sibling('2'), sibling('1')];
    return Response.json(all, { status: 300, headers: CONTEXT });
  },
};
type Reply = keyof typeof REPLIES;

/** A client of the nodes a and b, whose requests get these replies in turn. */
function scripted(replies: Reply[], options: Partial<ClientOptions<unknown>> = {}) {
  const sent: string[] = [];
  const queries: URLSearchParams[] = [];
  vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
    const request = new Request(url, init);
    const context = request.headers.get('X-Dynamo-Context') ?? '-';
    const reply = REPLIES[replies[sent.length]!];
    sent.push(`${new URL(url).host} ${init.method} ${context} ${await request.text()}`.trim());
    queries.push(new URL(url).searchParams);
    return reply();
  });
  const all = { nodes: ['a', 'b'], ring: 'r', secret: 'f'.repeat(32), attempts: 1, ...options };
  return { client: new Client(all), sent, queries };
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
