import { afterEach, expect, test, vi } from 'vitest';
import type { Reply } from '../../../shared/peer';
import { ask, Fake, got, version } from './api-fake';

const KEY = '/rings/ducks/keys/cart';
const DELETE = { method: 'DELETE' };
const NOTHING: Partial<Reply> = { outcome: 'got', versions: [] };

afterEach(() => void vi.restoreAllMocks());

test('a get trusts fallback nodes only with pr=0', async () => {
  for (const [query, trustsFallbacks] of Object.entries({ '': false, '?pr=0': true })) {
    const { node, status } = await ask(NOTHING, KEY + query);
    expect(status).toBe(404);
    expect(node.asked).toMatchObject([['get', 'cart', { trustsFallbacks }]]);
  }
});

test.each(['1', '2', '00', 'all', ''])('pr=%s is 400, and the error names 0', async (pr) => {
  const { node, status, response } = await ask(NOTHING, `${KEY}?pr=${pr}`);
  expect([status, node.asked]).toEqual([400, []]);
  expect((await response.json()).error).toMatch(/^pr: found .+, allowed 0/);
});

test.each(['PUT', 'DELETE'])('a %s takes no pr', async (method) => {
  const { node, status } = await ask(NOTHING, `${KEY}?pr=0`, { method });
  expect([status, node.asked]).toEqual([400, []]);
});

test.each(['GET', 'DELETE'])('a %s fails if its read reaches no primary', async (method) => {
  const reply = { outcome: 'failed', reason: 'no primary', error: 'why', definite: true } as const;
  const { node, status } = await ask(reply, KEY, { method });
  expect(status).toBe(503);
  expect(node.asked).toMatchObject([['get', 'cart', {}]]);
});

test.each([
  ['dotted', ['get']],
  ['vector-clock', ['get']],
  ['record-clock', ['get']],
  ['last-write-wins', ['get', 'delete']],
])('under %s, a delete whose read finds nothing makes the calls %j', async (versioning, calls) => {
  const node = Object.assign(new Fake(NOTHING), { versioning });
  const { status } = await ask({}, KEY, DELETE, { node: () => node });
  expect(status).toBe(204);
  expect(node.asked.map((call) => (call as string[])[0])).toEqual(calls);
});

test.each([
  ['only tombstones', got(), 400, 400],
  ['a value', got(version('milk')), 300, 100],
])('a delete whose read finds %s has time to write', async (_, reply, readMs, timeoutMs) => {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const node = new Fake(reply);
  vi.spyOn(node, 'get').mockImplementation(async () => {
    now += readMs;
    return { request: 1, outcome: 'got', ...reply };
  });
  await ask({}, `${KEY}?timeout_ms=400`, DELETE, { node: () => node });
  expect(node.asked).toMatchObject([['delete', 'cart', { context: 'c1', timeoutMs }]]);
});
