import { afterEach, expect, test, vi } from 'vitest';
import type { Env } from './env.ts';
import { route } from './gateway.ts';

afterEach(() => void vi.restoreAllMocks());

test.each([
  [{ retryable: true }, 3, /stopped before it responded/],
  [{ retryable: true, overloaded: true }, 1, /is overloaded/],
])('a read that fails with %o is sent to %i of 3 objects', async (flags, calls, message) => {
  vi.spyOn(console, 'error').mockReturnValue();
  const fetch = vi.fn().mockRejectedValue(Object.assign(new Error('failed'), flags));
  const env = {
    RING: 'edge',
    NODES: 'A,B,C',
    NODE: { idFromName: String, get: () => ({ fetch }) },
  };
  const request = new Request('http://localhost/rings/edge/keys/k');
  await expect(route(request, env as unknown as Env)).rejects.toThrow(message);
  expect(fetch).toHaveBeenCalledTimes(calls);
});

test.each([
  ['GET', [0, 0, undefined]],
  // Two pings, and then the write to the last object.
  ['PUT', [0, 0, undefined]],
])('Cloudflare retries a %s only where no other object can take over', async (method, limits) => {
  vi.spyOn(console, 'error').mockReturnValue();
  const fetch = vi.fn().mockRejectedValue(new Error('failed'));
  const get = vi.fn((_: string, __?: DurableObjectNamespaceGetDurableObjectOptions) => ({ fetch }));
  const env = { RING: 'edge', NODES: 'A,B,C', NODE: { idFromName: String, get } };
  const request = new Request('http://localhost/rings/edge/keys/k', { method });
  await expect(route(request, env as unknown as Env)).rejects.toThrow('stopped');
  expect(get.mock.calls.map(([, options]) => options?.retry?.maxRetries)).toEqual(limits);
});

test.each(['', '/nodes/A', '/nodes/C'])('%s/rings/edge/init reaches the first node', async (at) => {
  const get = (id: string) => ({ fetch: async () => new Response(id) });
  const env = { RING: 'edge', NODES: 'B,A,C', NODE: { idFromName: String, get } };
  const request = new Request(`http://localhost${at}/rings/edge/init`, { method: 'POST' });
  expect(await (await route(request, env as unknown as Env)).text()).toBe('edge/B');
});
