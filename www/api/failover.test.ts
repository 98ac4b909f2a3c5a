import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Client, text } from './client';

type Behaviour = (signal: AbortSignal) => Response | Promise<Response>;

const MILK = { value_base64: btoa('milk'), metadata: {}, clock: { A: 1 } };
const healthy: Behaviour = () => Response.json([MILK], { headers: { 'X-Dynamo-Context': 'ctx' } });
const frozen: Behaviour = (signal) =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
const busy =
  (retryAfter: string): Behaviour =>
  () =>
    Response.json({ definite: true }, { status: 503, headers: { 'Retry-After': retryAfter } });

/** A client of these nodes, and each request that they got, as `NODE@MILLISECONDS`. */
function ringOf(nodes: Record<string, Behaviour>) {
  const sent: string[] = [];
  vi.stubGlobal('fetch', async (url: string, { signal }: RequestInit) => {
    const { host } = new URL(url);
    sent.push(`${host}@${Date.now()}`);
    return nodes[host]?.(signal as AbortSignal);
  });
  const options = { nodes: Object.keys(nodes), ring: 'r', secret: 'f'.repeat(32), codec: text };
  const client = new Client({ ...options, attempts: 2, sendSecret: true });
  /** Returns the values, or the error. */
  const get = async (deadlineMs?: number) => {
    const controller = new AbortController();
    if (deadlineMs) setTimeout(() => controller.abort(), deadlineMs);
    const result = client.get('k', { signal: controller.signal }).then(
      ({ values }) => values,
      (error: Error) => error.message,
    );
    await vi.runAllTimersAsync();
    return result;
  };
  return { get, sent };
}

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  // As in Safari before 17.4.
  vi.stubGlobal('AbortSignal', {});
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('after a call has spent its deadline on a frozen node, the next one moves on', async () => {
  const { get, sent } = ringOf({ a: frozen, b: frozen, c: healthy });
  expect([await get(2000), await get(2000)]).toEqual(Array(2).fill('The request was aborted.'));
  expect([await get(2000), await get(2000)]).toEqual([['milk'], ['milk']]);
  expect(sent.map(([node]) => node)).toEqual([...'abcc']);
});

test('without a deadline, a call leaves a frozen node after its timeout', async () => {
  const { get, sent } = ringOf({ a: frozen, b: healthy });
  expect([await get(), sent]).toEqual([['milk'], ['a@0', 'b@10000']]);
  expect(await ringOf({ a: frozen }).get()).toContain('no response within 10000 ms');
});

test.each(['3', new Date(3000).toUTCString()])(
  'Retry-After: %s delays the next attempt at that node only',
  async (value) => {
    const { get, sent } = ringOf({ a: busy(value), b: busy('5') });
    await get();
    expect(sent).toEqual(['a@0', 'b@0', 'a@3000', 'b@5000']);
  },
);

test('a node that asks for an hour is not tried again, and an abort ends a wait', async () => {
  const long = ringOf({ a: busy('3600'), b: busy('1') });
  await long.get();
  expect(long.sent).toEqual(['a@0', 'b@0', 'b@1000']);
  const short = ringOf({ a: busy('20') });
  expect([await short.get(500), Date.now()]).toEqual(['The request was aborted.', 1500]);
});
