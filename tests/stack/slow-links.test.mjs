// Recovery and requests on slow links. Times are those of the virtual clock.

import { beforeAll, expect, test } from 'vitest';
import { addItem, direct } from './clients.mjs';
import { converge, ring, runCase } from './run.mjs';
import { checkSlowRecovery, writeValues } from './traffic.mjs';
import { loadModule } from './world.mjs';

beforeAll(loadModule);

const ask = async ({ scheduler }, machine, request) =>
  (await scheduler.settle(direct(machine)(request), 70_000)).value;

test.each([
  ['outage', 2, 100_000, 40],
  ['join', 2, 100_000, 40],
  ['lost disk', 2, 100_000, 20],
  ['join', 0.5, 5_000, 200],
])(
  '%s at %f Mbit/s: small requests succeed while values of %i bytes move',
  (fault, mbit, valueBytes, values) =>
    runCase(ring(4), async (run) => {
      const { world } = run;
      const { clock } = world.scheduler;
      const replies = [];
      const timer = clock.setInterval(() => {
        const machine = world.machines[replies.length % 3];
        if (world.network.mbit !== mbit) return;
        replies.push(direct(machine)({ kind: 'get', key: `absent-${replies.length}`, r: 3 }));
      }, 100);
      world.traffic = { fault, mbit, valueBytes, values };
      const { sent, needed, ms } = await checkSlowRecovery(run, world.machines, converge);
      clock.clearInterval(timer);
      const { value } = await world.scheduler.settle(Promise.all(replies));
      // The first are sent before the restarted node has its links.
      expect(new Set(value.slice(10).map(({ outcome }) => outcome))).toEqual(new Set(['ok']));
      expect(sent / needed).toBeLessThan(1.3);
      expect(ms).toBeLessThan(needed / (mbit * 125) + 8_000);
    }),
);

test('a read that times out names its replicas, and succeeds with a longer timeout', () =>
  runCase(ring(5), async ({ world }) => {
    const [key] = await writeValues(world, world.machines[0], 1, 300_000);
    const via = world.machines.find((one) => one.status().keys === 0);
    world.network.mbit = 1;
    const { error } = await ask(world, via, { kind: 'get', key });
    expect(error).toMatch(/: \w, \w and \w may have the key, but did not respond/);
    await world.network.drain();
    // The links are now known to be slow, so these do not get the replicas suspected.
    for (let i = 0; i < 6; i++) {
      const both = [0, 1].map(() => direct(via)({ kind: 'get', key }));
      const { value } = await world.scheduler.settle(Promise.all(both));
      expect(value.map(({ outcome }) => outcome)).toEqual(['timeout', 'timeout']);
    }
    const { values } = await ask(world, via, { kind: 'get', key, timeoutMs: 60_000 });
    expect(values[0]).toHaveLength(300_000);
  }));

test.each([
  [0.5, 500_000, 1],
  [0.5, 20_000, 8],
])(
  'at %f Mbit/s, reads of %i bytes that get their replicas suspected never miss the key',
  (mbit, bytes, clients) =>
    runCase(ring(6), async ({ world }) => {
      const [key] = await writeValues(world, world.machines[0], 1, bytes);
      const via = world.machines.find((one) => one.status().keys === 0);
      world.network.mbit = mbit;
      const replies = [];
      for (let i = 0; i < 8; i++) {
        const reads = Array.from({ length: clients }, () => direct(via)({ kind: 'get', key }));
        replies.push(...(await world.scheduler.settle(Promise.all(reads))).value);
      }
      expect(replies.filter(({ error, values }) => !error && values.length === 0)).toEqual([]);
      expect(replies.map(({ error }) => error).join()).toMatch(/up the traffic with \w, \w, \w/);
      await world.network.drain();
    }),
);

test('a longer timeout also holds in a ring that forwards puts', () =>
  runCase(
    ring(4, { hosts: 'durable-object', deployment: { forward_puts: true } }),
    async ({ world }) => {
      const replicas = world.limits.replicasOf(world.machines[0], 'photo');
      const via = world.machines.find(({ id }) => !replicas.includes(id));
      world.network.mbit = 1;
      const put = { kind: 'put', key: 'photo', value: '.'.repeat(300_000), timeoutMs: 20_000 };
      expect((await ask(world, via, put)).outcome).toBe('ok');
    },
  ));

test('a cart stays writable once all its replicas are suspected', () =>
  runCase(ring(6), async ({ world, oracle }) => {
    const replicas = world.limits.replicasOf(world.machines[0], 'cart');
    const via = world.machines.find(({ id }) => !replicas.includes(id));
    for (const one of world.machines) if (replicas.includes(one.id)) oracle.stop(one);
    expect((await ask(world, via, { kind: 'get', key: 'cart' })).outcome).toBe('timeout');
    await world.scheduler.pass(15_000);
    expect((await ask(world, via, { kind: 'get', key: 'cart' })).reason).toBe('no primary');
    expect(
      await ask(world, via, { kind: 'get', key: 'cart', trustsFallbacks: true }),
    ).toMatchObject({
      outcome: 'ok',
      values: [],
    });
    const { value } = await world.scheduler.settle(addItem(oracle, direct(via), 'cart'));
    expect(value.outcome).toBe('ok');
  }));

test('a full node is sent hardly anything, and gets its hints as soon as it has room', () =>
  runCase(ring(4), async ({ world }) => {
    const { machines, network, scheduler } = world;
    const { disk } = machines[3];
    const hints = () => machines.reduce((sum, one) => sum + one.status().hints, 0);
    disk.capacity = disk.bytes.length + 500;
    await scheduler.pass(2_000);
    await writeValues(world, machines[0], 40, 50_000);
    const before = network.paddedBytes;
    await scheduler.pass(60_000);
    expect(network.paddedBytes - before).toBeLessThan((hints() * 50_000) / 2);
    disk.capacity = Infinity;
    await scheduler.pass(4_000);
    expect(hints()).toBe(0);
  }));
