/** The host's own decisions, with a scripted node. peerhost.test.ts uses the real one. */

import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { encodeEnvelope, observerHello } from '../links/envelope';
import { CLOSE, type Link } from '../links/link';
import { encodeBody } from '../observer/protocol';
import type { Peer } from '../peer';
import { type HostOptions, PeerHost } from './peerhost';

const HOW = { context: '', r: 0, w: 0, timeoutMs: 0 };
const KEY = Uint8Array.of(1);
const TRAP = new WebAssembly.RuntimeError('unreachable');
const member = (id: number, membership = 'member') => ({
  id,
  name: 'ABCD'[id - 1],
  membership,
  is_up: true,
});
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const throwing = (error: Error) => () => {
  throw error;
};

beforeEach(() => void vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

/** Starts node 1. A test changes `status` and the node's methods. */
async function started(given: object = {}, options: Partial<HostOptions> = {}, methods = {}) {
  const status = {
    membership: 'member',
    keys: 0,
    deleted_keys: 0,
    hints: 0,
    members: [member(1)],
    ...given,
  };
  const idle = { packets: [], replies: [], dials: [], wakeInMs: null };
  let requests = 0;
  const peer = {
    node: () => 1,
    status: () => status,
    isMember: () => status.membership === 'member',
    hello: () => KEY,
    greet: (bytes: Uint8Array) => bytes[1],
    journalKept: () => 0,
    journalDamagedAt: vi.fn(),
    pump: vi.fn((): object => idle),
    get: vi.fn(() => ++requests),
    scan: vi.fn(() => 7),
    nextPage: vi.fn(),
    nextRemovalResult: vi.fn(),
    checkRemoval: vi.fn(),
    setCongested: vi.fn(),
    conflicts: () => [],
    remove: vi.fn(),
    leave: vi.fn(),
    isForcing: vi.fn(),
    nextAbandoned: vi.fn(),
    statusDetails: vi.fn(),
    writeRefusal: vi.fn(),
    refusalRevision: () => 0,
    refusals: () => ({ full: [], keys: [] }),
    linked: vi.fn(),
    join: vi.fn(),
    wake: vi.fn(),
    durable: vi.fn(),
    free: vi.fn(),
    setFormerMembers: vi.fn(),
    zoneError: vi.fn(),
    givenZone: () => '',
    claimsZones: vi.fn(),
    expectZones: vi.fn(),
    takeUnzonedLinks: vi.fn((): number[] => []),
    resistRemoval: vi.fn(),
    ...methods,
  };
  const journal = { load: async () => new Uint8Array(), cut: vi.fn(), append: vi.fn() };
  const [log, onTrap, make] = [vi.fn(), vi.fn(), vi.fn(() => peer as unknown as Peer)];
  const usual = { ring: 'r', name: 'A', secret: '', targets: [], packets: {}, connect: vi.fn() };
  const all = { ...usual, journal, log, onTrap, make, defer: queueMicrotask, ...options };
  const host = await PeerHost.start(all as HostOptions);
  onTestFinished(() => host.stop());
  const link = (node: number) => {
    const one = host.links.add({
      send: vi.fn(),
      close: vi.fn(),
      queued: () => 0,
      isChannel: true,
    }) as Link;
    host.links.message(one, Uint8Array.of(7, node));
    return one;
  };
  const asked = () => peer.join.mock.calls.join('');
  const page = host.links.add({ send: vi.fn(), close: vi.fn(), queued: () => 0, isChannel: true });
  host.links.message(page as Link, observerHello(1));
  const command = (type: string, args: object) => {
    const body = encodeBody({ id: 1, type, args });
    host.links.message(
      page as Link,
      encodeEnvelope({ kind: 'command', to: 1, from: 0, observer: 0, body }),
    );
    return pass(0);
  };
  return { host, peer, status, idle, journal, log, onTrap, make, link, asked, command };
}

test('a joining node asks its seed first, then every linked node, until it is a member', async () => {
  const { peer, link, asked, status } = await started({ membership: 'joining' }, { seed: 3 });
  const askedWithin = async (ms: number) => {
    peer.join.mockClear();
    await pass(ms);
    return [...new Set(asked())].sort();
  };
  link(2);
  await pass(0);
  expect(asked()).toBe('');
  link(3);
  expect(await askedWithin(1_500)).toEqual(['3']);
  expect(await askedWithin(1_500)).toEqual(['3']);
  expect(await askedWithin(3_000)).toEqual(['2', '3']);
  status.membership = 'member';
  expect(await askedWithin(3_000)).toEqual([]);
  link(4);
  expect(asked()).toBe('');
});

test.each([
  [{ membership: 'joining' }, false, true],
  [{ membership: 'left' }, false, false],
  [{ membership: 'left' }, true, true],
  [{ membership: 'left', keys: 1, hints: 1 }, true, false],
  [{ membership: 'left', deleted_keys: 1 }, true, false],
  [{ membership: 'member' }, true, false],
])('a node with %j and rejoins = %s joins: %s', async (status, rejoins, joins) => {
  const { host, link, asked } = await started(status, { rejoins });
  link(2);
  expect(asked()).toBe(joins ? '2' : '');
  expect(host.hasLeft()).toBe(status.membership === 'left' && !joins);
  if (status.membership === 'member') return;
  const error = joins
    ? 'the node has not joined the ring yet'
    : 'the node was removed from the ring';
  expect(await host.get(KEY, HOW)).toMatchObject({ error, definite: true });
});

test.each([
  ['joining', true],
  ['leaving', false],
])('a member that is then %s joins again: %s', async (membership, joins) => {
  const { host, status, link, asked } = await started({}, { rejoins: true });
  status.membership = membership;
  host.operator.status();
  await pass(0);
  link(2);
  expect([asked(), host.hasLeft()]).toEqual([joins ? '2' : '', !joins]);
});

test('a node that is still leaving does not say that it was removed', async () => {
  const { host } = await started({ membership: 'leaving', keys: 1 });
  expect((await host.get(KEY, HOW)).error).toBe('the node is leaving the ring');
});

test('a read gets the reply that the node gives at its timeout, or else fails soon', async () => {
  const { host, peer, idle } = await started();
  const reads = [1, 2].map(() => host.get(KEY, { ...HOW, timeoutMs: 300, trustsFallbacks: true }));
  expect(peer.get).toHaveBeenCalledWith(KEY, 0, 300, true);
  await pass(350);
  peer.pump.mockReturnValueOnce({ ...idle, replies: [{ request: 1, outcome: 'got' }] });
  host.operator.status();
  await pass(1_000);
  expect(await Promise.all(reads)).toMatchObject([{ outcome: 'got' }, { outcome: 'failed' }]);
});

test('1,024 requests can wait, and the next is refused definitely', async () => {
  const { host, peer, idle } = await started();
  expect(host.isBusy()).toBe(false);
  const waiting = Array.from({ length: 1_024 }, () => host.get(KEY, HOW));
  const replies = waiting.map((_, i) => ({ request: i + 1, outcome: 'get' }));
  const refused = host.get(KEY, HOW);
  expect(host.isBusy()).toBe(true);
  peer.pump.mockReturnValueOnce({ ...idle, replies });
  expect(await refused).toMatchObject({ definite: true, error: expect.stringMatching('busy') });
  expect(await Promise.all(waiting)).toMatchObject(replies.map(({ outcome }) => ({ outcome })));
  expect(host.isBusy()).toBe(false);
});

test('the node is woken at the time that it asked for last, and at no other', async () => {
  const { host, peer, idle } = await started();
  for (const wakeInMs of [50, 99.5]) {
    peer.pump.mockReturnValueOnce({ ...idle, wakeInMs });
    host.operator.status();
    await pass(0);
  }
  const [start, wakeups] = [Date.now(), [] as number[]];
  peer.wake.mockImplementation(() => wakeups.push(Date.now() - start));
  await pass(2_000);
  expect(wakeups).toEqual([100]);
});

test('a synchronous append releases its reply in the same turn', async () => {
  const { host, peer, idle } = await started();
  const replies = [9, 1].map((request) => ({ request, outcome: 'get' }));
  peer.pump.mockReturnValueOnce({ ...idle, append: { batch: 4, bytes: KEY } });
  peer.pump.mockReturnValueOnce({ ...idle, replies });
  expect(await host.get(KEY, HOW)).toEqual(replies[1]);
  expect(peer.durable.mock.calls).toEqual([[4]]);
});

test.each([true, false])(
  'an append that ends (ok: %s) after a stop is not reported',
  async (ok) => {
    const { host, peer, idle, journal, log } = await started();
    const end = (resolve: () => void, reject: () => void) => setTimeout(ok ? resolve : reject, 5);
    journal.append.mockReturnValueOnce(new Promise<void>(end));
    peer.pump.mockReturnValueOnce({ ...idle, append: { batch: 4, bytes: KEY } });
    host.operator.status();
    await pass(0);
    expect(host.isBusy()).toBe(true);
    await Promise.all([host.stop(), pass(5)]);
    expect([peer.durable.mock.calls, log.mock.calls, host.isBusy()]).toEqual([[], [], false]);
  },
);

test('a trap is reported, in a call and in a turn, and another error in a call is not', async () => {
  const { host, peer, onTrap } = await started();
  for (const error of [new Error('bad key'), TRAP]) {
    peer.get.mockImplementationOnce(throwing(error));
    await expect(host.get(KEY, HOW)).rejects.toBe(error);
  }
  peer.pump.mockImplementationOnce(throwing(TRAP));
  host.operator.status();
  await pass(0);
  expect(onTrap.mock.calls).toEqual([[TRAP], [TRAP]]);
});

test('after a failure, the node is started every second until that succeeds', async () => {
  const { host, peer, make, log } = await started();
  peer.pump.mockImplementationOnce(throwing(new Error('disk')));
  make.mockImplementationOnce(throwing(new Error('again')));
  const scan = expect(host.operator.scan(undefined, 1, false)).rejects.toThrow('not be written');
  await pass(1_999);
  await scan;
  expect([host.isRunning(), host.isMember(), host.hasLeft()]).toEqual([false, false, false]);
  expect(log).toHaveBeenLastCalledWith('the node failed to restart: Error: again');
  await pass(1);
  expect(host.isRunning()).toBe(true);
});

test.each([
  [Infinity, 'the node was killed'],
  [2_500, 'the node was killed, and restarts by itself in 3 s'],
])('a node with a stored kill of %d ms does not run', async (ms, error) => {
  const faults = { killed: { until: Date.now() + ms, isDiskLost: false }, partition: null };
  const { host, peer } = await started({}, { faults, formerMembers: ['A', 'Z'] });
  expect([peer.pump.mock.calls, host.memberNames()]).toEqual([[], ['A', 'Z']]);
  expect(await host.get(KEY, HOW)).toMatchObject({ error, definite: true });
});

test.each([
  [0, undefined, []],
  [6, undefined, ['discarded an incomplete write of 4 bytes']],
  [10, 3, ['damaged at byte 3 of 10', 'kept as old']],
])('a journal with %i good bytes and damage at %s is reported', async (kept, damage, lines) => {
  const load = async () => new Uint8Array(10);
  const journal = { load, cut: vi.fn(), append: vi.fn(), setAside: async () => 'old' };
  const methods = { journalKept: () => kept, journalDamagedAt: () => damage };
  const { log } = await started({}, { journal }, methods);
  expect(log.mock.calls).toEqual(lines.map((line) => [expect.stringContaining(line)]));
});

test('each refusal is logged once, and no more than a hundred of them', async () => {
  const { host, log, link } = await started();
  host.links.closed(link(2), CLOSE.taken);
  for (let i = 0; i < 300; i++) host.links.turnedAway({ address: `${i >> 1}`, name: '' }, 'no');
  expect(log).toHaveBeenCalledTimes(100);
  expect(log.mock.calls.slice(0, 3).flat()).toEqual([
    'another running process already uses this node’s name',
    'cannot connect to 0: no',
    'cannot connect to 1: no',
  ]);
});

test('a link without zones is closed once the ring turns out to have them', async () => {
  const { host, peer, idle, link } = await started({ membership: 'joining' });
  for (const node of [2, 3]) link(node);
  peer.takeUnzonedLinks.mockReturnValueOnce([2]);
  // A new list stands for a new view.
  peer.pump.mockReturnValue({ ...idle, dials: [] });
  await pass(0);
  expect(host.links.nodes()).toEqual([3]);
});

test('a node that has not joined names its seeds', async () => {
  const targets = ['B', 'C'].map((name) => ({ name, address: name }));
  const waitingFor = async (membership: string, options: object) =>
    (await started({ membership }, options)).host.operator.status().waiting_for;
  expect(await waitingFor('joining', { targets })).toEqual(['B', 'C']);
  expect(await waitingFor('member', { targets })).toBeUndefined();
  expect(await waitingFor('joining', {})).toBeUndefined();
});

const THREE = { members: [member(1), member(2), member(3, 'leaving')] };

test.each([
  [undefined, [[2]]],
  ['it is the last member of the ring', []],
])('a forced removal with the refusal %j', async (refusal, calls) => {
  const { host, peer } = await started(THREE, {}, { checkRemoval: () => refusal });
  expect(await host.operator.remove(2, true)).toEqual({ refusal });
  expect(peer.leave.mock.calls).toEqual(calls);
});

test('each removal gets its own result, in whichever order they are decided', async () => {
  const { host, peer } = await started(THREE);
  const removals = Promise.all([2, 3].map((node) => host.operator.remove(node, false)));
  await pass(0);
  expect(host.isBusy()).toBe(true);
  peer.nextRemovalResult.mockReturnValueOnce({ node: 3, refusal: null });
  peer.nextRemovalResult.mockReturnValueOnce({ node: 2, refusal: 'no majority' });
  host.operator.status();
  expect([await removals, host.isBusy()]).toEqual([[{ refusal: 'no majority' }, {}], false]);
});

test('a call that the node refuses makes it unavailable', async () => {
  const unavailable = (reason: string) => new Error(`503: ${reason}`);
  const { host, peer } = await started(THREE, { unavailable });
  peer.scan.mockImplementationOnce(throwing(new Error('many scans')));
  await expect(host.operator.scan(undefined, 1, true)).rejects.toThrow('503: many scans');
  peer.remove.mockImplementationOnce(throwing(new Error('many removals')));
  await expect(host.operator.remove(2, false)).rejects.toThrow('503: many removals');
});

test.each([
  [[member(1)], ['A']],
  [THREE.members, ['A', 'B']],
])('after a kill among %j, the node remembers %j', async (members, names) => {
  const onKilled = vi.fn();
  const { host, peer, command } = await started({ members }, { onKilled });
  for (const kind of ['lose-disk', 'restart']) await command('fault', { kind });
  expect([host.isRunning(), onKilled.mock.lastCall?.[0].formerMembers]).toEqual([true, names]);
  expect(peer.setFormerMembers).toHaveBeenLastCalledWith(
    names,
    names.map(() => ''),
  );
});

test.each(['kill', 'stop'])('a %s while the node restarts leaves it down', async (how) => {
  for (const delay of [0, 1_010]) {
    const { host, peer, make, command } = await started();
    peer.pump.mockImplementationOnce(throwing(new Error('disk')));
    make.mockImplementationOnce(() => new Promise((made) => setTimeout(made, 20, peer)) as never);
    host.operator.status();
    await pass(delay);
    await (how === 'stop' ? host.stop() : command('fault', { kind: 'kill' }));
    await pass(5_000);
    expect([host.isRunning(), make.mock.calls.length]).toEqual([false, delay ? 2 : 1]);
    expect(peer.free).toHaveBeenCalledTimes(make.mock.calls.length);
  }
});

test.each([
  [undefined, [1, 2]],
  ['presenter', [1, 2]],
  ['participant', [1]],
] as const)('with the class role %s, a page removes %j', async (classRole, removed) => {
  const { peer, command } = await started(THREE, { classRole });
  for (const node of [1, 2]) await command('remove', { node, isForced: true });
  expect(peer.leave.mock.calls.flat()).toEqual(removed);
  expect(peer.resistRemoval).toHaveBeenCalledTimes(classRole ? 1 : 0);
});

test('a host that can give up its name is told of a rival, unless it has stopped', async () => {
  const onTaken = vi.fn();
  const { host, link, log } = await started({}, { onTaken });
  host.links.closed(link(2), CLOSE.taken);
  await host.stop();
  host.links.closed(link(2), CLOSE.taken);
  expect([onTaken.mock.calls, log.mock.calls]).toEqual([[[]], []]);
});
