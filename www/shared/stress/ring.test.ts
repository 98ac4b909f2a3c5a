import { afterEach, expect, test, vi } from 'vitest';
import { NoResponse } from '../observer/calls';
import { Observer } from '../observer/observer';
import { type Member, StressRing } from './ring';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Nodes 1 and 2 have addresses. Node 3 is a worker that only node 2 reaches. */
function ringWith(linked: number[]) {
  vi.useFakeTimers({ now: 0 });
  const nodes = [
    { id: 2, name: 'B', address: 'ws://b' },
    { id: 3, name: 'C' },
    { id: 1, name: 'A', address: 'ws://a' },
  ];
  const call = vi.spyOn(Observer.prototype, 'call').mockImplementation(async (id, _, __, how) => {
    if (!linked.includes(id) && (id !== 3 || how?.gateway !== 2)) throw new NoResponse('silent');
    // Node 3 has an older view.
    const view = id === 3 ? { revision: 1, ring: { nodes: [] } } : { revision: 2, ring: { nodes } };
    return {
      links: id === 2 ? [3] : [],
      node: { view, suspects: [] },
      partitionSerial: 0,
    } as never;
  });
  const ring = new StressRing({
    secret: '',
    Peer: { dialHandshake: vi.fn() },
    address: 'ws://first',
    connect: vi.fn(),
  });
  vi.spyOn(ring.links, 'nodes').mockImplementation(() => linked);
  const want = vi.spyOn(ring.links, 'want');
  const connect = () => Promise.all([ring.connect(1_000), vi.runAllTimersAsync()]);
  return { ring, call, want, connect };
}

const names = (members: Member[]) => members.map(({ name }) => name).join('');

test('a ring is connected once every member reports, some of them through a gateway', async () => {
  const { ring, call, want, connect } = ringWith([1, 2]);
  await connect();
  expect([Date.now(), names(ring.members), names(ring.coordinators)]).toEqual([200, 'ABC', 'AB']);
  const addresses = want.mock.lastCall?.[0].map(({ address }) => address);
  expect(addresses).toEqual(['ws://first', 'ws://a', 'ws://b']);
  await ring.faults.kill(3, 'kill', Infinity);
  expect(call.mock.lastCall).toMatchObject([3, 'fault', { forMs: 600_000 }, { gateway: 2 }]);
});

test('a member that does not respond is waited for, and then has no report', async () => {
  const { ring, connect } = ringWith([2]);
  await connect();
  expect([Date.now(), ring.members[0]?.report]).toEqual([1_000, null]);
});

test.each([
  [new NoResponse('silent'), 'timeout'],
  [new Error('too large'), 'refused'],
])('a request that fails with %s has the outcome %s', async (error, outcome) => {
  const { ring, call } = ringWith([1]);
  call.mockRejectedValueOnce(error);
  const response = await ring.request({ id: 1, name: 'A', report: null }, { op: 'get', key: 'k' });
  expect(response).toMatchObject({ outcome, error: error.message });
});
