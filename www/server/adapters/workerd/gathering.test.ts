import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { PeerHost } from '../../../shared/host/peerhost.ts';
import type { RingNode } from '../../http/service.ts';
import { Gathering } from './gathering.ts';

const NAMES = [...'ABCDEF'];
/** A is the woken node, and these are the replicas of every key. */
const REPLICAS = [3, 4, 5];

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

/**
 * Returns when a request at A begins, on a virtual clock. `starts` has the times at which objects
 * run, by default 0. The `killed` run, but never connect.
 */
async function beginOf(
  request: (node: RingNode) => unknown,
  starts: Record<string, number>,
  killed = '',
) {
  const isHere = (name: string) => Date.now() >= (starts[name] ?? 0) && !killed.includes(name);
  const status = () => ({
    r: 2,
    w: 2,
    problem: null,
    members: NAMES.map((name, id) => ({ id, name, is_up: true })),
    unheard: NAMES.filter((name) => !isHere(name)),
  });
  let begunAt: number | undefined;
  const begin = (...args: unknown[]) => {
    begunAt = Date.now();
    return args;
  };
  const host = {
    isMember: () => true,
    replicasOf: () => REPLICAS,
    links: { nodes: () => NAMES.slice(1).filter(isHere) },
    operator: { status, health: begin, remove: begin, scan: begin },
    view() {},
    get: begin,
    put: begin,
    delete: begin,
  } as unknown as PeerHost & RingNode;
  const ping = (name: string) =>
    new Promise((resolve) => setTimeout(resolve, Math.max(0, (starts[name] ?? 0) - Date.now())));
  const gathered = new Gathering(host, NAMES.slice(1), ping).gather(host);
  void gathered.then(request);
  await vi.advanceTimersByTimeAsync(10_000);
  return begunAt;
}

function beginOfGet(starts: Record<string, number>, { killed = '', r = 0, timeoutMs = 0 }) {
  const how = { context: '', r, w: 0, timeoutMs };
  return beginOf((node) => node.get(new Uint8Array(), how), starts, killed);
}

test.each([
  ['all start at once', {}, {}, 0],
  ['all start quickly', { D: 300, E: 600 }, {}, 600],
  ['only other nodes are slow', { B: 4_000, C: 4_000, F: 4_000 }, {}, 1_000],
  ['only fallback nodes are quick', { D: 1_500, E: 3_000, F: 4_000 }, {}, 3_000],
  ['the client asks for all replicas', { D: 1_500, E: 3_000, F: 4_000 }, { r: 3 }, 4_000],
  ['the client waits only briefly', { D: 4_000, E: 4_000 }, { timeoutMs: 500 }, 1_500],
  ['the replicas do not start', { D: 9_000, E: 9_000 }, {}, 6_000],
  ['the replicas are killed', {}, { killed: 'DE' }, 1_000],
])('if %s, the first get waits for as long as that helps', async (_, starts, options, ms) => {
  expect(await beginOfGet(starts, options)).toBe(ms);
});

test.each([
  [3_000, 1_000],
  [500, 1],
  [0, 0],
])('a timeout of %i ms has %i ms left after the wait for a quorum', async (timeoutMs, left) => {
  const key = new Uint8Array();
  const how = { context: '', r: 0, w: 0, timeoutMs };
  let calls: Promise<unknown> | undefined;
  const request = (node: RingNode) => {
    calls = Promise.all([node.get(key, how), node.put(key, key, {}, how), node.delete(key, how)]);
  };
  await beginOf(request, { D: 3_000, E: 3_000 });
  const rest = { ...how, timeoutMs: left };
  expect(await calls).toEqual([
    [key, rest],
    [key, key, {}, rest],
    [key, rest],
  ]);
});

test.each<[string, (node: RingNode) => unknown]>([
  ['health check', ({ operator }) => operator.health()],
  ['removal', ({ operator }) => operator.remove(1, false)],
  ['export', ({ operator }) => operator.scan(undefined, 1, false)],
])('the first %s waits for the slowest node', async (_, request) => {
  expect(await beginOf(request, { B: 4_000, D: 1_500 })).toBe(4_000);
});
