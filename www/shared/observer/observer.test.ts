/** An observer and a real node, connected in memory. */

import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { initSync, Peer as Untyped } from '../../pkg/dynamo_peer.js';
import { type HostOptions, PeerHost } from '../host/peerhost';
import type { Link, Wire } from '../links/link';
import type { Links } from '../links/links';
import type { PeerClass } from '../peer';
import { NoResponse } from './calls';
import { FAULT_MS } from './fault-time';
import { Observer } from './observer';

const Peer = Untyped as unknown as PeerClass;
const SECRET = '00112233445566778899aabbccddeeff';
initSync({ module: readFileSync(new URL('../../pkg/dynamo_peer_bg.wasm', import.meta.url)) });

const wireTo = (links: Links, link: () => Link | null): Wire => ({
  send: (bytes) => queueMicrotask(() => links.message(link() as Link, bytes)),
  close: () => undefined,
  queued: () => 0,
});

async function observed({
  allowsFaults = true,
  secret = SECRET,
  ...others
}: Partial<HostOptions> = {}) {
  const node = { ring: 'ducks', secret: SECRET, name: 'A' };
  const options = JSON.stringify({ ...node, found: true, config: { n: 1, r: 1, w: 1 } });
  let kept = Buffer.alloc(0);
  const host = await PeerHost.start({
    ...node,
    runtime: 'durable-object',
    allowsFaults,
    packets: Peer,
    targets: [],
    ...others,
    make: (journal) => new Peer(options, journal),
    journal: {
      load: async () => kept,
      cut: async (length) => {
        kept = kept.subarray(0, length);
      },
      append: async (bytes, replace) => {
        kept = Buffer.concat(replace ? [bytes] : [kept, bytes]);
      },
    },
    connect: vi.fn(),
    onTrap: vi.fn(),
    log: vi.fn(),
  });
  const [onLink, onRefusal] = [vi.fn(), vi.fn()];
  const observer = new Observer({ secret, Peer, onLink, onRefusal, connect: vi.fn() });
  const accepted: Link | null = host.links.add(wireTo(observer.links, () => dialled));
  const wire = wireTo(host.links, () => accepted);
  const dialled: Link | null = observer.links.add(wire, { address: 'memory', name: 'A' });
  onTestFinished(async () => {
    vi.useRealTimers();
    observer.close();
    await host.stop();
  });
  await expect.poll(() => onLink.mock.calls.length + onRefusal.mock.calls.length).toBe(1);
  const request = (op: 'put' | 'get') =>
    observer.call(host.id, 'request', { op, key: 'cart', value: 'milk' });
  const fault = (args: object) => observer.call(host.id, 'fault', args as never);
  return { host, observer, onRefusal, request, fault };
}

test('an observer with another secret is refused with the reason', async () => {
  const { onRefusal } = await observed({ secret: 'f'.repeat(32) });
  expect(onRefusal).toHaveBeenCalledWith('memory', 'the secret does not match');
});

test('without the opt-in, every fault is refused with the reason', async () => {
  const { host, observer, fault } = await observed({ allowsFaults: false });
  expect(await observer.call(host.id, 'report', {})).toHaveProperty('acceptsFaults', false);
  for (const kind of ['kill', 'lose-disk', 'partition']) {
    await expect(fault({ kind, sides: [[1], [2]] })).rejects.toThrow('set ALLOW_FAULTS = "true"');
  }
  expect(host.isRunning()).toBe(true);
});

test('a removal that is refused gives the reason', async () => {
  const { host, observer } = await observed();
  const removal = observer.call(host.id, 'remove', { node: host.id });
  await expect(removal).rejects.toThrow('it is the last member');
  expect(host.isMember()).toBe(true);
});

test('a kill keeps the journal, and a lost disk does not', async () => {
  const { request, fault } = await observed();
  expect((await request('put')).outcome).toBe('ok');
  await fault({ kind: 'kill' });
  expect(await request('get')).toMatchObject({ outcome: 'refused' });
  await fault({ kind: 'restart' });
  expect((await request('get')).versions).toMatchObject([{ value: 'milk' }]);
  await fault({ kind: 'lose-disk' });
  await fault({ kind: 'restart' });
  expect(await request('get')).toMatchObject({ outcome: 'ok', versions: [] });
});

test('a kill ends by itself, and cannot be made to last', async () => {
  const { host, fault } = await observed();
  await expect(fault({ kind: 'kill', forMs: 1e9 })).rejects.toThrow('forMs: found 1000000000');
  await expect(fault({ kind: 'kill', forMs: null })).rejects.toThrow(
    'only faults with a time limit',
  );
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] });
  await fault({ kind: 'kill' });
  await vi.advanceTimersByTimeAsync(FAULT_MS - 1);
  expect(host.isRunning()).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  expect(host.isRunning()).toBe(true);
});

test('a key that is too long is refused in a request and in a query', async () => {
  const { host, observer } = await observed();
  const [longest, error] = ['é'.repeat(512), 'key: found 1025 bytes, allowed 1 to 1024'];
  const get = (key: string) => observer.call(host.id, 'request', { op: 'get', key });
  expect((await get(longest)).outcome).toBe('ok');
  await expect(get(`${longest}k`)).rejects.toThrow(error);
  await expect(observer.call(host.id, 'report', { keys: [`${longest}k`] })).rejects.toThrow(error);
});

test('a report covers up to eight named keys, in their order', async () => {
  const { host, observer } = await observed();
  const keys = [...'hgfedcba'];
  for (const key of keys.slice(1))
    await observer.call(host.id, 'request', { op: 'put', key, value: `in ${key}` });
  const { node } = await observer.call(host.id, 'report', { keys });
  const values = node?.named.map(({ key, copies }) => [key, copies[0]?.versions[0]?.version.value]);
  expect(values).toEqual(keys.map((key) => [key, key === 'h' ? undefined : `in ${key}`]));
  await expect(observer.call(host.id, 'report', { keys: [...keys, 'i'] })).rejects.toThrow(
    'allowed a list of up to 8 strings',
  );
});

test('a node lists its own keys in pages of 32', async () => {
  const { host, observer } = await observed();
  const keys = Array.from({ length: 64 }, (_, i) => `key ${i}`);
  for (const key of keys) await observer.call(host.id, 'request', { op: 'put', key, value: key });
  const pageAfter = async (page: string) => (await observer.call(host.id, 'report', { page })).page;
  const first = await pageAfter('');
  const second = await pageAfter(first?.cursor ?? '');
  expect([first?.keys.length, second?.keys.length, second?.cursor]).toEqual([32, 32, null]);
  const listed = [first, second].flatMap((page) => page?.keys ?? []);
  expect(listed.map(({ key }) => key).sort()).toEqual([...keys].sort());
  for (const { key, copies } of listed) expect(copies[0]?.versions[0]?.version.value).toBe(key);
  await expect(pageAfter('no cursor!')).rejects.toThrow('page: allowed the cursor of a page');
});

test('a report has events only for an observer that has a cursor', async () => {
  const { host, observer, request } = await observed();
  const { incarnation } = await observer.call(host.id, 'report', {});
  await request('put');
  const events = async (query: object) =>
    (await observer.call(host.id, 'report', query)).node?.events_ms;
  expect(await events({})).toEqual([]);
  expect(await events({ incarnation })).not.toEqual([]);
});

test('a node ignores a partition that is older than its last heal', async () => {
  const { fault } = await observed();
  await fault({ kind: 'heal', serial: 5 });
  const partition = (serial: number) => fault({ kind: 'partition', sides: [[1], [2]], serial });
  expect(await partition(4)).toMatchObject({ partition: null, partitionSerial: 5 });
  expect(await partition(6)).toMatchObject({
    partition: { sides: [[1], [2]] },
    partitionSerial: 6,
  });
});

test('a participant of a class removes no other node, not even by force', async () => {
  const { host, observer } = await observed({ classRole: 'participant' });
  const removal = observer.call(host.id, 'remove', { node: 7, isForced: true });
  await expect(removal).rejects.toThrow('can remove only its own node');
});

test('a put has a receipt only on request, and a delete leaves no value', async () => {
  const { host, observer } = await observed();
  const send = (op: 'put' | 'get' | 'delete', more: object) =>
    observer.call(host.id, 'request', { op, key: 'cart', value: 'milk', ...more });
  const { context, receipt } = await send('put', { withReceipt: true });
  expect(receipt?.nodes).toHaveLength(1);
  const deleted = await send('delete', { context });
  const read = await send('get', { withReceipt: true });
  expect([deleted.receipt, read.receipt]).toEqual([undefined, undefined]);
  expect(read.versions.filter(({ value }) => value !== undefined)).toEqual([]);
});

test('a killed node’s host still reports', async () => {
  const { host, observer, fault } = await observed();
  await fault({ kind: 'kill' });
  expect(await observer.call(host.id, 'report', {})).toMatchObject({ node: null, killed: {} });
});

test('an observer limits the size and number of its commands, and ends them when it closes', async () => {
  const { host, observer } = await observed();
  const large = observer.call(host.id, 'request', { op: 'put', key: 'k', value: 'x'.repeat(3e6) });
  await expect(large).rejects.toThrow('the request is too large');
  const calls = Array.from({ length: 1_025 }, () => observer.call(7, 'report', {}).catch((e) => e));
  observer.close();
  const errors = await Promise.all(calls);
  expect(errors.pop().message).toBe('too many requests are pending');
  expect(errors.every((error) => error instanceof NoResponse)).toBe(true);
});
