/** The `Client` against the HTTP API of nodes whose processes stop and restart. */

import { createHmac } from 'node:crypto';
import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import type { Handler } from '../server/http/route';
import { ringApi } from '../server/http/routes/api';
import { Fake, SECRET } from '../server/http/routes/api-fake';
import type { RingService } from '../server/http/service';
import { Client, type ClientOptions } from './client';

afterEach(() => vi.unstubAllGlobals());

/** Starts a node's process. */
function start(options: Partial<RingService> = {}): Handler {
  const node = new Fake({ outcome: 'put', context: 'ctx' });
  return ringApi({ ring: 'r', secret: SECRET, origins: [], node: () => node, ...options });
}

/** Returns a client of these servers, and each request, as `HOST METHOD STATUS`. */
function connect(servers: Record<string, Handler>, options: Partial<ClientOptions<unknown>> = {}) {
  const log: string[] = [];
  const tokens: string[] = [];
  vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
    const request = new Request(url, init);
    const { host } = new URL(url);
    const token = request.headers.get('Authorization');
    if (token) tokens.push(token.replace('Bearer ', ''));
    const response = await servers[host]!(request);
    log.push(`${host} ${request.method} ${response.status}`);
    return response;
  });
  const nodes = Object.keys(servers);
  const client = new Client({ nodes, ring: 'r', secret: SECRET, attempts: 1, ...options });
  return { client, log, tokens };
}

const never: Handler = ({ signal }) =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));

test('concurrent and later calls share one nonce, and send its HMAC', async () => {
  const nonce = 'ab'.repeat(16);
  const { client, log, tokens } = connect(
    { a: start({ nonce }) },
    { secret: SECRET.toUpperCase() },
  );
  await Promise.all([client.put('k', 1), client.put('l', 1)]);
  await client.put('m', 1);
  expect(log).toEqual(['a GET 200', 'a PUT 204', 'a PUT 204', 'a PUT 204']);
  const mac = createHmac('sha256', SECRET).update(`dynamo-playground http token ${nonce}`);
  expect(new Set(tokens)).toEqual(new Set([`${nonce}.${mac.digest('hex')}`]));
});

test('after a restart, the refused calls fetch one new nonce and succeed', async () => {
  const servers = { a: start() };
  const { client, log } = connect(servers);
  await client.put('k', 1);
  servers.a = start();
  await Promise.all([client.put('k', 1), client.put('l', 1)]);
  const expected = ['a GET 200', 'a PUT 204', 'a PUT 204', 'a PUT 401', 'a PUT 401'];
  expect(log.slice(2).sort()).toEqual(expected);
});

test('no running node accepts what another program receives on a stopped node’s port', async () => {
  const action = fc.constantFrom<string[]>(
    'put',
    'put',
    'restart',
    'stop',
    'stop with a nonce',
    'refuse',
  );
  const steps = fc.array(fc.tuple(action, fc.constantFrom<string[]>('a', 'b', 'c')), {
    maxLength: 12,
  });
  let checked = 0;
  const property = fc.asyncProperty(steps, async (all) => {
    const running = new Map([...'abc'].map((host) => [host, start()]));
    const servers = Object.fromEntries(running);
    const captured: Headers[] = [];
    const { client } = connect(servers);
    for (const [what, host] of all) {
      if (what === 'put') await client.put('k', 1).catch(() => null);
      else if (what === 'restart') {
        servers[host] = start();
        running.set(host, servers[host]);
      } else {
        running.delete(host);
        servers[host] = async ({ url, headers }) => {
          if (headers.has('Authorization')) captured.push(headers);
          if (what !== 'stop' && url.endsWith('/nonce'))
            return Response.json({ nonce: '0'.repeat(32) });
          return new Response(null, { status: what === 'refuse' ? 401 : 503 });
        };
      }
      for (const headers of captured.splice(0)) {
        expect([...headers].join()).not.toContain(SECRET);
        for (const node of running.values()) {
          expect((await node(new Request('http://h/rings/r', { headers }))).status).toBe(401);
          checked += 1;
        }
      }
    }
  });
  const takeover: [string, string][] = [
    ['put', 'a'],
    ['stop', 'a'],
    ['put', 'a'],
  ];
  await fc.assert(property, { numRuns: 50, examples: [[takeover]] });
  expect(checked).toBeGreaterThan(0);
});

test.each<Partial<ClientOptions<unknown>>>([{ nodes: ['https://a'] }, { sendSecret: true }])(
  'with %j, the client sends the secret, and does not repeat a refused request',
  async (options) => {
    const servers = { a: start() };
    const { client, log, tokens } = connect(servers, options);
    await client.put('k', 1);
    servers.a = start({ secret: 'f'.repeat(32) });
    await expect(client.put('k', 1)).rejects.toThrow('a different secret');
    expect([log, tokens]).toEqual([
      ['a PUT 204', 'a PUT 401'],
      [SECRET, SECRET],
    ]);
  },
);

test.each<[string, Handler]>([
  ['an older node', async () => Response.json({ error: 'path' }, { status: 404 })],
  ['a deployment without a nonce', start({ nonce: null })],
  ['a web server', async () => new Response('<h1>Welcome</h1>')],
  ['a malformed nonce', async () => Response.json({ nonce: 'x\n' })],
])('%s gets no credential, and the error names the option', async (_, a) => {
  const { client, tokens } = connect({ a });
  const message = expect.stringMatching(/^http:\/\/a: .*no nonce.*sendSecret: true$/);
  await expect(client.put('k', 1)).rejects.toMatchObject({ message, definite: true });
  expect(tokens).toEqual([]);
});

test('the errors tell a wrong secret, a wrong ring and a load balancer apart', async () => {
  const put = (a: Handler, options = {}) => connect({ a }, options).client.put('k', 1);
  await expect(put(start(), { secret: 'f'.repeat(32) })).rejects.toThrow('a different secret');
  await expect(put(start(), { ring: 's' })).rejects.toThrow('ring: found s, allowed r');
  const nodes = [start(), start()];
  let turn = 0;
  const balancer: Handler = (request) => nodes[turn++ % 2]!(request);
  await expect(put(balancer)).rejects.toThrow(/load balancer.*sendSecret/);
  await put(balancer, { sendSecret: true });
});

test('a write that fails before it has a nonce is definite, and moves to the next node', async () => {
  const proxy: Handler = async () => new Response('Bad Gateway', { status: 502 });
  const reset: Handler = () => Promise.reject(new TypeError('Failed to fetch'));
  const put = connect({ a: proxy, b: reset }).client.put('k', 1);
  await expect(put).rejects.toMatchObject({ definite: true, status: 0 });
  await connect({ a: proxy, b: reset, c: start() }).client.put('k', 1);
});

test('a signal ends only its own call while calls wait for a shared nonce', async () => {
  const servers = { a: never };
  const { client } = connect(servers);
  const stops = [new AbortController(), new AbortController(), new AbortController()];
  const [first, second, third] = stops.map(({ signal }) => client.put('k', 1, { signal }));
  stops[1]!.abort();
  await expect(second).rejects.toMatchObject({ definite: true });
  servers.a = start();
  stops[0]!.abort();
  await expect(first).rejects.toMatchObject({ definite: true });
  expect(await third).toEqual({ context: 'ctx' });
});

test('a write that got 401 has definitely failed, even if no new nonce arrives', async () => {
  const servers = { a: start() };
  const { client } = connect(servers);
  await client.put('k', 1);
  servers.a = async ({ method }) => {
    if (method === 'PUT') return new Response(null, { status: 401 });
    throw new TypeError('the connection was reset');
  };
  await expect(client.put('k', 2)).rejects.toMatchObject({ definite: true, status: 0 });
});
