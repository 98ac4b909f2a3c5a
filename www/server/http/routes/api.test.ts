import { afterAll, expect, test } from 'vitest';
import { described } from '../../../../tests/edge/support/described.mjs';
import type { Reply } from '../../../shared/peer';
import type { RingService } from '../service';
import { ringApi } from './api';
import { API, ask, bytes, Fake, got, KNOWN, SECRET, seen, VIEW, version } from './api-fake';

afterAll(() => {
  const keys = described(API).filter((one) => one.includes('{key}'));
  expect(keys.filter((one) => !seen.has(one))).toEqual([]);
});

const KEY = '/rings/ducks/keys/cart:ann';
const CONTEXT = { 'X-Dynamo-Context': 'c1' };
const PUT = { method: 'PUT', body: 'milk' };

test('a put is 204 with the new context, and all that was said reaches the node', async () => {
  const { node, status, headers, response } = await ask(
    { outcome: 'put', context: 'c2' },
    '/rings/ducks/keys/cart%3Aann?w=3&timeout_ms=250',
    {
      ...PUT,
      headers: {
        'Content-Type': 'text/plain',
        'X-Dynamo-Context': 'c1',
        'X-Dynamo-Meta-Who': 'ann',
      },
    },
  );
  expect(status).toBe(204);
  expect(headers.get('X-Dynamo-Context')).toBe('c2');
  expect(await response.text()).toBe('');
  const metadata = { 'content-type': 'text/plain', who: 'ann' };
  const how = { context: 'c1', r: 0, w: 3, timeoutMs: 250 };
  expect(node.asked).toEqual([['put', 'cart:ann', 'milk', metadata, how]]);
});

test('a delete is 204 with the new context', async () => {
  const init = { method: 'DELETE', headers: { 'X-Dynamo-Context': 'c1' } };
  const { node, status, headers } = await ask({ context: 'c3' }, KEY, init);
  expect(status).toBe(204);
  expect(headers.get('X-Dynamo-Context')).toBe('c3');
  expect(node.asked).toEqual([['delete', 'cart:ann', { context: 'c1', r: 0, w: 0, timeoutMs: 0 }]]);
});

test('a delete without a context writes nothing if its read fails', async () => {
  const timeout = { outcome: 'failed', error: 'timeout', definite: false } as const;
  const { node, status } = await ask(timeout, `${KEY}?r=3`, { method: 'DELETE' });
  expect(status).toBe(503);
  expect(node.asked).toEqual([['get', 'cart:ann', { context: '', r: 3, w: 0, timeoutMs: 0 }]]);
});

test('one version is 200: its bytes, its type, its metadata, and no page of ours', async () => {
  const metadata = { 'content-type': 'text/html', who: 'ann', 'with space': 'x', b: 'Jürgen' };
  const { status, headers, response } = await ask(got(version('<b>', { metadata })), KEY);
  expect(status).toBe(200);
  expect(await response.text()).toBe('<b>');
  expect(headers.get('Content-Type')).toBe('text/html');
  expect(headers.get('X-Dynamo-Context')).toBe('c1');
  expect(headers.get('X-Dynamo-Meta-Who')).toBe('ann');
  expect(headers.get('X-Dynamo-Meta-B*')).toBe("UTF-8''J%C3%BCrgen");
  expect(headers.get('X-Content-Type-Options')).toBe('nosniff');
  expect(headers.get('Content-Security-Policy')).toMatch(/sandbox/);
});

test('a value without a type is bytes', async () => {
  const { headers } = await ask(got(version('milk')), KEY);
  expect(headers.get('Content-Type')).toBe('application/octet-stream');
});

test('siblings are 300 in parts, each with its own headers', async () => {
  const siblings = [
    version('milk', { metadata: { 'content-type': 'text/plain' } }),
    version('', { deleted: true, clock: { B: 2 } }),
  ];
  const { status, headers, response } = await ask(got(...siblings), KEY);
  expect(status).toBe(300);
  expect(headers.get('X-Dynamo-Context')).toBe('c1');
  const boundary = /^multipart\/mixed; boundary="(.+)"$/.exec(
    headers.get('Content-Type') ?? '',
  )?.[1];
  const parts = (await response.text()).split(`--${boundary}`);
  expect(parts).toHaveLength(4);
  expect(parts[1]).toMatch(/^\r\nContent-Type: text\/plain\r\n[\s\S]*\r\n\r\nmilk\r\n$/);
  expect(parts[2]).toMatch(/X-Dynamo-Deleted: true\r\n\r\n\r\n$/);
  expect(parts[2]).toContain('X-Dynamo-Clock: {"B":2}');
  expect(parts[3]).toBe('--\r\n');
});

test('siblings are JSON when JSON is asked for', async () => {
  const siblings = [version('milk'), version('', { deleted: true, metadata: { who: 'bob' } })];
  const headers = { Accept: 'application/json' };
  const { status, response } = await ask(got(...siblings), KEY, { headers });
  expect(status).toBe(300);
  expect(await response.json()).toEqual([
    { value_base64: 'bWlsaw==', metadata: {}, deleted: false, clock: { A: 1 } },
    { value_base64: '', metadata: { who: 'bob' }, deleted: true, clock: { A: 1 } },
  ]);
});

test('with versions=true one value is a list too, and its metadata is in no header', async () => {
  const metadata = { 'content-type': 'text/html', 'With space': 'x'.repeat(20_000) };
  const one = got(version('milk', { metadata: { ...metadata, who: 'ann' } }));
  const { status, headers, response } = await ask(one, `${KEY}?versions=true`);
  expect([status, headers.get('Content-Type')]).toEqual([200, 'application/json']);
  expect(headers.has('X-Dynamo-Meta-Who')).toBe(false);
  expect(await response.json()).toMatchObject([
    { value_base64: 'bWlsaw==', metadata, clock: { A: 1 } },
  ]);
  const two = await ask(got(version('a'), version('b')), `${KEY}?versions=true`);
  expect([two.status, (await two.response.json()).length]).toEqual([300, 2]);
  expect((await ask(got(), `${KEY}?versions=true`)).status).toBe(404);
  expect((await ask(one, `${KEY}?versions=1`)).status).toBe(400);
  const plain = await ask(one, KEY, { headers: { Accept: 'application/json' } });
  expect(await plain.response.text()).toBe('milk');
});

test('nothing is 404 and has no context', async () => {
  const { status, headers } = await ask({ outcome: 'got', versions: [] }, KEY);
  expect(status).toBe(404);
  expect(headers.has('X-Dynamo-Context')).toBe(false);
});

test('only tombstones are 404 with a context, so that a put can follow the delete', async () => {
  const { status, headers } = await ask(got(), KEY);
  expect(status).toBe(404);
  expect((await ask(got(version('', { deleted: true })), KEY)).status).toBe(404);
  expect(headers.get('X-Dynamo-Context')).toBe('c1');
});

test('a definite failure is 503, an indefinite one 504, both with the numbers', async () => {
  const failed = { outcome: 'failed', error: 'too few nodes', needed: 2, reached: 1 } as const;
  const definite = await ask({ ...failed, definite: true }, KEY, PUT);
  expect(definite.status).toBe(503);
  const body = { error: 'too few nodes', needed: 2, reached: 1 };
  expect(await definite.response.json()).toEqual({ ...body, definite: true });
  const indefinite = await ask({ ...failed, definite: false }, KEY, PUT);
  expect(indefinite.status).toBe(504);
  expect(await indefinite.response.json()).toEqual({ ...body, definite: false });
});

test('what the node finds too large is 413, and a quorum that cannot be is 400', async () => {
  const failed = { outcome: 'failed', error: 'no', definite: true } as const;
  expect((await ask({ ...failed, reason: 'too large' }, KEY, PUT)).status).toBe(413);
  expect((await ask({ ...failed, reason: 'bad quorum' }, KEY, PUT)).status).toBe(400);
  expect((await ask({ ...failed, reason: 'overloaded' }, KEY, PUT)).status).toBe(503);
});

test('a delete for which a full disk has no room explains why', async () => {
  const full = { outcome: 'failed', reason: 'disk full', error: 'full', definite: true } as const;
  const error = async (method: string) => {
    const { status, response } = await ask(full, KEY, { method, headers: CONTEXT });
    expect(status).toBe(503);
    return (await response.json()).error;
  };
  expect(await error('DELETE')).toMatch(/^full\. .*supersedes no stored version/);
  expect(await error('PUT')).toBe('full');
});

test('what the node refuses as no request is 400 with its sentence', async () => {
  const { status, response } = await ask(new Error('context: of another key'), KEY, PUT);
  expect(status).toBe(400);
  expect(await response.json()).toEqual({ error: 'context: of another key' });
});

test('a trap is no refusal', async () => {
  const trap = new WebAssembly.RuntimeError('unreachable');
  await expect(ask(trap, KEY, PUT)).rejects.toThrow('unreachable');
});

test('a value that is too long is 413 and never reaches the node', async () => {
  const body = new Uint8Array((1 << 20) + 1);
  const { status, node } = await ask({}, KEY, { method: 'PUT', body });
  expect(status).toBe(413);
  expect(node.asked).toEqual([]);
});

test('numbers of the query out of range, and names unknown to it, are 400', async () => {
  for (const query of ['r=0', 'w=4', 'w=two', 'r=1.5', 'timeout_ms=60001', 'R=2', 'r=-1']) {
    const { status, node } = await ask({}, `${KEY}?${query}`);
    expect(status, query).toBe(400);
    expect(node.asked).toEqual([]);
  }
  expect((await ask(got(version('x')), `${KEY}?r=&timeout_ms=60000`)).status).toBe(200);
});

test('a key is percent-encoded bytes, and what is no key is 400', async () => {
  const key = async (segment: string) => {
    const { node, status } = await ask(got(version('x')), `/rings/ducks/keys/${segment}`);
    return (node.asked[0] as string[])?.[1] ?? status;
  };
  expect(await key('a%2Fb%20c')).toBe('a/b c');
  expect(await key('%C3%A4')).toBe('ä');
  expect(await key('a%0Ab')).toBe('a\nb');
  expect(await key('ä')).toBe('ä');
  expect(await key('a+b%25')).toBe('a+b%');
  expect(await key('%F0%9F%A6%86')).toBe('🦆');
  for (const segment of ['', '%', '%2', '%zz', 'a/b']) expect(await key(segment)).toBe(400);
});

test('without the secret, or with another one, it is 401 and the node is not asked', async () => {
  const wrong = [
    '',
    'Bearer',
    `Basic ${SECRET}`,
    'Bearer 00112233445566778899aabbccddeefe',
    SECRET,
  ];
  for (const Authorization of wrong) {
    for (const path of [KEY, '/rings/ducks', '/rings/geese/keys/a']) {
      const { status, headers, node } = await ask({}, path, { headers: { Authorization } });
      expect(status).toBe(401);
      expect(headers.get('WWW-Authenticate')).toBe('Bearer');
      expect(node.asked).toEqual([]);
    }
  }
});

test('a secret in the address is no secret', async () => {
  const path = `${KEY}?secret=${SECRET}`;
  expect((await ask({}, path, { headers: { Authorization: '' } })).status).toBe(401);
});

test('a ring or a path that is not here is 404', async () => {
  for (const path of ['/rings/geese', '/rings/geese/keys/a', '/rings', '/keys/a', '/rings/']) {
    expect((await ask({}, path)).status, path).toBe(404);
  }
});

test('a method that is not for a place is 405 and names those that are', async () => {
  const { status, headers } = await ask({}, KEY, { method: 'POST', body: 'x' });
  expect(status).toBe(405);
  expect(headers.get('Allow')).toBe('GET, HEAD, PUT, DELETE, OPTIONS');
  const ring = await ask({}, '/rings/ducks', { method: 'DELETE' });
  expect(ring.status).toBe(405);
  expect(ring.headers.get('Allow')).toBe('GET, HEAD, OPTIONS');
});

test('the ring tells its members to those who know the secret', async () => {
  const { status, response } = await ask({}, '/rings/ducks');
  expect(status).toBe(200);
  expect(await response.json()).toEqual(VIEW);
});

test('HEAD is GET without the body', async () => {
  const { status, headers, response } = await ask(got(version('x')), KEY, { method: 'HEAD' });
  expect(status).toBe(200);
  expect(headers.get('X-Dynamo-Context')).toBe('c1');
  expect(headers.get('Content-Length')).toBe('1');
  expect(await response.text()).toBe('');
});

test('requests beyond the rate are 429 with Retry-After, and time mends it', async () => {
  let now = 0;
  const node = new Fake(got(version('x')));
  const rate = { perSecond: 2, burst: 3 };
  const face = ringApi({
    ring: 'ducks',
    secret: SECRET,
    node: () => node,
    origins: [],
    rate,
    now: () => now,
  });
  const get = (address: string) => face(new Request(`http://h${KEY}`, { headers: KNOWN }), address);
  for (let i = 0; i < 3; i++) expect((await get('a')).status).toBe(200);
  const refused = await get('a');
  expect(refused.status).toBe(429);
  expect(refused.headers.get('Retry-After')).toBe('1');
  expect((await get('b')).status, 'another address is not punished').toBe(200);
  now = 600;
  expect((await get('a')).status).toBe(200);
  expect((await get('a')).status).toBe(429);
});

test('a page on the list may ask and read, another may do neither', async () => {
  const from = (Origin: string, method = 'GET') =>
    ask(got(version('x', { metadata: { who: 'ann' } })), KEY, { method, headers: { Origin } });
  const good = await from('http://localhost:5173');
  expect(good.status).toBe(200);
  expect(good.headers.get('Access-Control-Allow-Origin')).toBe('http://localhost:5173');
  const exposed = good.headers.get('Access-Control-Expose-Headers');
  expect(exposed).toMatch(/X-Dynamo-Context.*x-dynamo-meta-who/);
  const bad = await from('https://evil.example');
  expect(bad.status).toBe(403);
  expect(bad.headers.has('Access-Control-Allow-Origin')).toBe(false);
  expect((await from('https://evil.example', 'OPTIONS')).status).toBe(403);
  const before = await ask({}, KEY, {
    method: 'OPTIONS',
    headers: {
      Origin: 'http://localhost:1',
      Authorization: '',
      'Access-Control-Request-Headers': 'authorization',
    },
  });
  expect(before.status).toBe(204);
  expect(before.headers.get('Access-Control-Allow-Methods')).toMatch(/PUT, DELETE/);
  expect(before.headers.get('Access-Control-Allow-Headers')).toBe('authorization');
});

test('metadata that is not plain ASCII comes in by either road', async () => {
  const raw = String.fromCharCode(...bytes('Jürgen'));
  const headers = { 'X-Dynamo-Meta-A': raw, 'X-Dynamo-Meta-B*': "UTF-8''J%C3%BCrgen" };
  const { node } = await ask({ context: 'c2' }, KEY, { ...PUT, headers });
  const metadata = (node.asked[0] as [string, string, string, Record<string, string>])[3];
  expect(metadata).toMatchObject({ a: 'Jürgen', b: 'Jürgen' });
  for (const bad of ['Jürgen', "UTF-8''%zz"]) {
    const refused = await ask({}, KEY, { ...PUT, headers: { 'X-Dynamo-Meta-B*': bad } });
    expect(refused.status).toBe(400);
  }
});

test('a socket’s place asked for as a page says what is wanted', async () => {
  const { status, headers } = await ask({}, '/rings/ducks/socket');
  expect(status).toBe(426);
  expect(headers.get('Upgrade')).toBe('websocket');
});

test('a page can read the response for a socket’s path, which tells it from a proxy’s error', async () => {
  const request = {
    method: 'HEAD',
    headers: { Origin: 'http://localhost:5173', Authorization: '' },
  };
  const { status, headers } = await ask({}, '/rings/ducks/socket', request);
  expect([status, headers.get('Access-Control-Allow-Origin')]).toEqual([
    426,
    request.headers.Origin,
  ]);
});

test('a read tells its tag, and who names it is told that nothing is new', async () => {
  const one = got(version('milk', { metadata: { who: 'ann' } }));
  const read = await ask(one, KEY);
  const tag = read.headers.get('ETag') ?? '';
  expect(tag).toMatch(/^"[0-9a-f]{16}"$/);
  for (const known of [tag, `W/${tag}`, `"other", ${tag}`, '*']) {
    const { status, headers, response } = await ask(one, KEY, {
      headers: { 'If-None-Match': known },
    });
    expect(status, known).toBe(304);
    expect(headers.get('ETag')).toBe(tag);
    expect(headers.get('X-Dynamo-Context'), 'for the next put').toBe('c1');
    expect(await response.text()).toBe('');
  }
  expect((await ask(one, KEY, { headers: { 'If-None-Match': '"other"' } })).status).toBe(200);
  expect((await ask(one, KEY, { headers: { 'If-Match': tag } })).status).toBe(200);
  expect((await ask(one, KEY, { headers: { 'If-Match': `W/${tag}` } })).status).toBe(200);
  const siblings = got(version('milk'), version('eggs'));
  expect((await ask(siblings, KEY, { headers: { 'If-None-Match': '*' } })).status).toBe(300);
});

test('a write that counts on what nobody does is refused by name', async () => {
  const unhonoured = {
    'Content-Range': 'bytes 0-3/9',
    'Content-Encoding': 'gzip',
    'If-Match': '"a"',
    'If-None-Match': '*',
    'If-Unmodified-Since': 'Sat, 19 Dec 2026 00:00:00 GMT',
  };
  for (const [name, value] of Object.entries(unhonoured)) {
    for (const init of [PUT, { method: 'DELETE' }]) {
      const headers = { [name]: value };
      const { node, status, response } = await ask({}, KEY, { ...init, headers });
      expect(status, name).toBe(name === 'Content-Encoding' ? 415 : 400);
      const why = status === 415 ? `found ${value}, allowed` : 'this header is not supported; ';
      expect((await response.json()).error).toContain(`${name}: ${why}`);
      expect(node.asked).toEqual([]);
    }
  }
  const headers = { 'Content-Encoding': 'identity' };
  expect((await ask({ context: 'c' }, KEY, { ...PUT, headers })).status).toBe(204);
});

test('siblings come as what is wanted most', async () => {
  const type = async (Accept: string) => {
    const { headers } = await ask(got(version('a'), version('b')), KEY, { headers: { Accept } });
    return headers.get('Content-Type')?.split(';')[0];
  };
  const [json, parts] = ['application/json', 'multipart/mixed'];
  expect(await type('*/*')).toBe(parts);
  expect(await type('text/html, */*;q=0.8')).toBe(parts);
  expect(await type('application/json, text/plain, */*')).toBe(json);
  expect(await type('application/*')).toBe(json);
  expect(await type('application/json;q=0.1, multipart/mixed')).toBe(parts);
  expect(await type('application/json;q=0, */*')).toBe(parts);
  expect(await type('multipart/mixed;q=0.2, application/json;q=0.3')).toBe(json);
});

test('siblings are the same bytes each time', async () => {
  const siblings = got(version('milk'), version('eggs'));
  const read = async () => (await ask(siblings, KEY)).response.text();
  expect(await read()).toBe(await read());
});

test('the query names the keys that no path can', async () => {
  for (const [query, key] of Object.entries({ '..': '..', '%2E': '.', 'a+b%2Bc%2Fd': 'a b+c/d' })) {
    const { node } = await ask(got(version('x')), `/rings/ducks/keys?r=1&key=${query}`);
    expect((node.asked[0] as string[])[1]).toBe(key);
  }
  for (const path of ['keys', 'keys?key=', 'keys/a?key=b', 'keys/.']) {
    expect((await ask({}, `/rings/ducks/${path}`)).status, path).toBe(400);
  }
});

test('what was deleted is told from what never was', async () => {
  const told = async (reply: Partial<Reply>) => {
    const { response, headers } = await ask(reply, KEY);
    const { deleted } = await response.json();
    expect(headers.get('X-Dynamo-Deleted')).toBe(String(deleted));
    return deleted;
  };
  expect(await told(got(version('', { deleted: true })))).toBe(true);
  expect(await told(got()), 'a past, and nothing left of it').toBe(true);
  expect(await told({ outcome: 'got', versions: [] })).toBe(false);
});

test('metadata that no answer could give back is refused', async () => {
  const put = async (headers: Record<string, string>) => {
    const { node, status } = await ask({ context: 'c' }, KEY, { ...PUT, headers });
    expect(node.asked).toHaveLength(status === 204 ? 1 : 0);
    return status;
  };
  expect(await put({ 'X-Dynamo-Meta-a**': "UTF-8''x" })).toBe(400);
  expect(await put({ 'X-Dynamo-Meta-*': "UTF-8''x" })).toBe(400);
  expect(await put({ 'X-Dynamo-Meta-Content-Type*': "UTF-8''x" })).toBe(400);
  expect(await put({ 'X-Dynamo-Meta-__proto__': 'x' })).toBe(400);
  expect(await put({ 'X-Dynamo-Meta-A': 'Latin-1: \xfc' })).toBe(400);
  expect(await put({ 'Content-Type': 'text/\xfc' })).toBe(400);
  expect(await put({ 'X-Dynamo-Meta-A': 'x'.repeat(12_000) })).toBe(204);
  expect(await put({ 'X-Dynamo-Meta-A': 'x'.repeat(13_000) })).toBe(413);
  const long = String.fromCharCode(...bytes('ü'.repeat(3_000)));
  expect(await put({ 'X-Dynamo-Meta-A': long }), 'it comes back three times as long').toBe(413);
});

test('errors say what was found and what is allowed', async () => {
  const error = async (init: RequestInit, path = KEY) => {
    return (await (await ask({}, path, init)).response.json()).error;
  };
  const long = { method: 'PUT', body: 'x'.repeat((1 << 20) + 1) };
  expect(await error(long)).toBe(
    'body: found more than 1048576 bytes, allowed 1048576; split it across several keys',
  );
  const full = { ...long, body: 'x'.repeat(1 << 20), headers: { 'X-Dynamo-Meta-Who': 'ann' } };
  expect(await error(full)).toMatch(/found 1048618 bytes with its metadata, allowed 1048576/);
  const key = `/rings/ducks/keys/${'k'.repeat(1025)}`;
  expect(await error({}, key)).toBe('key: found 1025 bytes, allowed 1 to 1024');
  const wrong = { headers: { Authorization: `Bearer ${SECRET.replace('0', 'f')}` } };
  expect(await error(wrong)).toMatch(/found a different secret/);
  expect(await error({ headers: { Authorization: '' } })).toMatch(/found no secret/);
});

test('each method has all the answers that are described', async () => {
  const failed = { outcome: 'failed', error: 'no' } as const;
  const long = KEY + 'k'.repeat(1024);
  for (const method of ['GET', 'HEAD', 'PUT', 'DELETE']) {
    const status = async (
      reply: Partial<Reply>,
      path = KEY,
      headers = {},
      options: Partial<RingService> = {},
    ) => (await ask(reply, path, { method, headers }, options)).status;
    expect(await status({}, `${KEY}?r=0`)).toBe(400);
    expect(await status({}, KEY, { Authorization: '' })).toBe(401);
    expect(await status({}, KEY, { Origin: 'https://evil.example' })).toBe(403);
    expect(await status({}, '/rings/geese/keys/a')).toBe(404);
    expect(await status({}, long)).toBe(413);
    expect(await status({}, KEY, {}, { rate: { perSecond: 1, burst: 0 } })).toBe(429);
    expect(await status({ ...failed, definite: true })).toBe(503);
    expect(await status({ ...failed, definite: false }, KEY, CONTEXT)).toBe(504);
    const isRead = method === 'GET' || method === 'HEAD';
    if (!isRead) {
      expect(await status({}, KEY, { 'Content-Encoding': 'gzip' })).toBe(415);
      continue;
    }
    expect(await status(got(version('a'), version('b')))).toBe(300);
    expect(await status(got(version('a')), KEY, { 'If-None-Match': '*' })).toBe(304);
    expect(await status(got(version('a')), KEY, { 'If-Match': '"b"' })).toBe(412);
  }
});
