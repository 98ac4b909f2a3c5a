// Disks that fill or stall, and nodes that come back. All times are virtual.

import { beforeAll, expect, test } from 'vitest';
import { addItem, bytesOf, DEFAULTS, direct } from './clients.mjs';
import { damaged } from './damage.mjs';
import { askHealth } from './health.mjs';
import { MINUTES_MS } from './old-copies.mjs';
import { ring, runCase } from './run.mjs';
import { loadModule } from './world.mjs';

const problemOf = (machine) => machine.status()?.problem;
const settled = async ({ scheduler }, promise, ms) => (await scheduler.settle(promise, ms)).value;
const logOf = ({ lines }, { name }) => lines.filter((line) => line.includes(` ${name}: `)).join();

beforeAll(loadModule);

test('a coordinator names full replicas at once, and serves again when they have room', () =>
  runCase(ring(3), async ({ world, oracle }) => {
    const [a, b, c] = world.machines;
    const write = () => settled(world, addItem(oracle, direct(a), 'key'), 200);
    c.disk.capacity = c.disk.bytes.length + 900;
    await world.scheduler.pass(20_000);
    expect(a.status()).toMatchObject({ full_nodes: ['C'], problem: null });
    expect((await write()).outcome).toBe('ok');

    b.disk.capacity = b.disk.bytes.length + 900;
    await world.scheduler.pass(2_000);
    expect(await write()).toMatchObject({
      outcome: 'timeout',
      error: expect.stringMatching(/too few replicas stored.*disks of B and C are full/),
    });
    expect(problemOf(a)).toMatch(/too few replicas have room.*B, C/);
    expect(logOf(world, a)).toContain('the disk of B is full');

    b.disk.capacity = Infinity;
    await world.scheduler.pass(2_000);
    expect([(await write()).outcome, problemOf(a)]).toEqual(['ok', null]);
    expect(logOf(world, b)).toContain('the node has room again');
    oracle.stop(c);
    await world.scheduler.pass(10_000);
    expect(a.status().full_nodes).toEqual([]);
  }));

test('a put that waits out its own timeout names the full replica', () =>
  runCase(ring(3), async ({ world }) => {
    const [a, b, c] = world.machines;
    b.disk.capacity = b.disk.bytes.length + 900;
    await world.scheduler.pass(2_000);
    c.thread.pause();
    const put = direct(a)({ kind: 'put', key: 'k', value: 'v', timeoutMs: 500 });
    expect((await settled(world, put)).error).toMatch(/too few replicas stored.*disk of B is full/);
    c.thread.resume();
    b.disk.capacity = Infinity;
  }));

test('with no byte free a node serves every read, acknowledges nothing, and resumes', () =>
  runCase(ring(3), async ({ world, oracle }) => {
    const [a, , c] = world.machines;
    const keys = Array.from({ length: 20 }, (_, i) => `doomed-${i}`);
    const puts = keys.map((key) => direct(a)({ kind: 'put', key, value: 'v' }));
    await settled(world, Promise.all([...puts, addItem(oracle, direct(a), 'kept')]));
    const remove = async ({ host, thread }, key, w) => {
      const { context } = await settled(world, direct(a)({ kind: 'get', key }));
      const done = thread.run(() => host.delete(bytesOf(key), { ...DEFAULTS, context, w }));
      return (await settled(world, done)).outcome;
    };
    const reads = [];
    const read = () => reads.push(direct(c)({ kind: 'get', key: 'kept', r: 3 }));
    const reader = world.scheduler.clock.setInterval(read, 7);
    c.disk.capacity = c.disk.bytes.length;
    expect(await remove(a, keys.pop(), 3)).toBe('failed');
    expect(await remove(c, keys.pop(), 1)).toBe('failed');
    for (const key of keys) expect(await remove(a, key, 2)).toBe('put');
    await world.scheduler.pass(3_000);
    world.scheduler.clock.clearInterval(reader);
    const outcomes = (await settled(world, Promise.all(reads))).map(({ items }) => items.length);
    expect(new Set(outcomes)).toEqual(new Set([1]));
    expect(problemOf(c)).toBe('the disk is full');
    const { error } = await settled(world, direct(c)({ kind: 'put', key: 'new', value: 'v' }));
    expect(error).toMatch(
      /disk of C is full, without room even to record a delete; free space there$/,
    );
    expect(a.status().full_causes).toMatchObject([{ name: 'C', cause: 'no-space' }]);
    expect(logOf(world, c)).not.toContain('restarting');

    oracle.stop(c);
    c.start();
    await world.scheduler.pass(1_000);
    const [{ items }] = await settled(
      world,
      Promise.all([direct(c)({ kind: 'get', key: 'kept' })]),
    );
    expect(items).toHaveLength(1);

    c.disk.capacity = Infinity;
    await world.scheduler.pass(3_000);
    expect([await remove(c, keys[0], 3), problemOf(c)]).toEqual(['put', null]);
  }));

test('the put that finds no room is not acknowledged', () =>
  runCase(ring(1, { quorum: [1, 1, 1] }), async ({ world, oracle }) => {
    const [a] = world.machines;
    a.disk.capacity = a.disk.bytes.length;
    const reply = await settled(world, addItem(oracle, direct(a), 'key'), 200);
    expect(reply).toMatchObject({ outcome: 'timeout', error: expect.stringMatching('A is full') });
  }));

test('under blocking read repair, a node serves no version that its disk lacks', () =>
  runCase(ring(1, { quorum: [1, 1, 1], modes: { read_repair: 'blocking' } }), async (run) => {
    const { world, oracle } = run;
    const [a] = world.machines;
    await settled(world, addItem(oracle, direct(a), 'key'));
    a.disk.capacity = a.disk.bytes.length;
    await settled(world, addItem(oracle, direct(a), 'key'));
    await world.scheduler.pass(3_000);
    expect((await settled(world, direct(a)({ kind: 'get', key: 'key' }))).items).toHaveLength(1);
  }));

test('a stalled disk fails requests after five seconds, and then at once', () =>
  runCase(ring(3), async ({ world, oracle }) => {
    const [a, , c] = world.machines;
    const stall = 'the disk has not completed a write for 5 s';
    c.disk.stall();
    const first = addItem(oracle, direct(c), 'key', true);
    await world.scheduler.pass(4_900);
    expect(problemOf(c)).not.toBe(stall);
    expect(await settled(world, first, 200)).toMatchObject({ outcome: 'timeout', error: stall });
    const read = await settled(world, direct(c)({ kind: 'get', key: 'key' }), 10);
    expect([read.outcome, read.error, problemOf(c)]).toEqual(['refused', stall, stall]);
    expect((await settled(world, addItem(oracle, direct(a), 'key'))).outcome).toBe('ok');

    c.disk.resume();
    await world.scheduler.pass(2_000);
    expect((await settled(world, addItem(oracle, direct(c), 'key'))).outcome).toBe('ok');
    expect(logOf(world, c)).toMatch(/refuses requests.*responds again/);
  }));

/** Stores sixty keys in a ring of three. `found` returns those that a read of all replicas finds. */
const withKeys = (work) =>
  runCase(ring(3), async (run) => {
    const { world } = run;
    const send = direct(world.machines[0]);
    const keys = Array.from({ length: 60 }, (_, i) => `stored-${i}.`);
    const all = (request) => settled(world, Promise.all(keys.map(request)));
    const puts = await all((key) => send({ kind: 'put', key, value: 'x'.repeat(100) }));
    await world.scheduler.pass(200);
    const found = async () => {
      const reads = await all((key) => send({ kind: 'get', key, r: 3 }));
      expect(reads.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
      return keys.filter((_, i) => reads[i].values.some(Boolean));
    };
    await work({ ...run, keys, all, puts, found });
  });

test('a bad sector in each journal loses no key, and the health check names it', () =>
  withKeys(async ({ world, oracle, keys, found }) => {
    for (const [i, machine] of world.machines.entries()) {
      const { disk } = machine;
      oracle.stop(machine);
      disk.replace(damaged(disk.bytes, 'zeros', disk.bytes.indexOf(keys[10 + 15 * i])));
      machine.start();
    }
    await world.scheduler.pass(30_000);
    const { status, nodes } = await settled(world, askHealth({ world, oracle }, world.machines[0]));
    const journal_damage = { count: 1, was_found_at_start: true, is_repaired: true };
    expect([status, nodes]).toMatchObject(['healthy', Array(3).fill({ journal_damage })]);
    expect(await found()).toEqual(keys);
  }));

test('a flipped bit in a length brings back no deleted key', () =>
  withKeys(async ({ world, oracle, all, puts, found }) => {
    const [a, b] = world.machines;
    const at = b.disk.bytes.length + 2;
    const remove = (key, { context }) => a.host.delete(bytesOf(key), { ...DEFAULTS, context });
    await all((key, i) => a.thread.run(() => remove(key, puts[i])));
    await world.scheduler.pass(MINUTES_MS);
    oracle.stop(b);
    b.disk.replace(damaged(b.disk.bytes, 'bit', at));
    b.start();
    await world.scheduler.pass(20_000);
    expect(await found()).toEqual([]);
  }));

test('a running node finds damage, and the ring is not healthy until it is repaired', () =>
  withKeys(async ({ world, oracle, keys }) => {
    const [a, b] = world.machines;
    const health = async () => (await settled(world, askHealth({ world, oracle }, a))).status;
    await world.scheduler.pass(11_000);
    expect(b.status().journal_damage).toBe(null);
    b.disk.replace(damaged(b.disk.bytes, 'noise', b.disk.bytes.indexOf(keys[20])));
    b.disk.capacity = b.disk.bytes.length + 2_000;
    await world.scheduler.pass(25_000);
    const damage = { count: 1, was_found_at_start: false, is_repaired: false };
    expect([b.status().journal_damage, await health()]).toMatchObject([damage, 'degraded']);
    expect(logOf(world, b).match(/rewrites it from memory/g)).toHaveLength(1);

    b.disk.capacity = Infinity;
    await world.scheduler.pass(12_000);
    expect(b.status().journal_damage).toMatchObject({ ...damage, is_repaired: true });
    expect(await health()).toBe('healthy');
    oracle.stop(b);
    await settled(world, b.start());
    expect(b.status()).toMatchObject({ keys: keys.length, journal_damage: null });
  }));

test('a node that starts alone is not healthy', () =>
  runCase(ring(3), async ({ world, oracle }) => {
    const [a, b] = world.machines;
    for (const machine of world.machines) oracle.stop(machine);
    a.start();
    await world.scheduler.pass(100);
    expect(problemOf(a)).toMatch(/reachable \(1\).*has not heard from B, C/);
    b.start();
    await world.scheduler.pass(200);
    expect(a.status()).toMatchObject({ problem: null, unheard: ['C'] });
  }));

test.each([1, 2, 3])('a restart in turn that waits for /health fails no request (%i)', (seed) =>
  runCase(ring(3, { seed }), async ({ world, oracle }) => {
    const { scheduler, machines } = world;
    const [replies, sent] = [[], { down: null }];
    const client = scheduler.clock.setInterval(() => {
      const up = machines.filter((one) => one !== sent.down);
      const via = up[replies.length % up.length];
      const reply = direct(via)({ kind: 'get', key: 'key' });
      replies.push(reply.then(({ outcome }) => (via === sent.down ? 'ok' : outcome)));
    }, 30);
    for (const machine of [...machines, ...machines]) {
      sent.down = machine;
      await scheduler.pass(50);
      oracle.stop(machine);
      await scheduler.pass(4_000);
      machine.start();
      expect(await scheduler.until(() => problemOf(machine) === null, 500, 10)).toBe(true);
    }
    scheduler.clock.clearInterval(client);
    expect(new Set(await settled(world, Promise.all(replies)))).toEqual(new Set(['ok']));
  }),
);

/** Collects hints for B at A, which has answered a burst of clients late, and restarts B. */
const withHints = (work) =>
  runCase(ring(2, { quorum: [1, 1, 1], modes: { admission_p99_ms: 1 } }), async (run) => {
    const { world, oracle } = run;
    const [a, b] = world.machines;
    oracle.stop(b);
    await world.scheduler.pass(12_000);
    for (let batch = 0; batch < 6; batch++) {
      const put = (_, i) => direct(a)({ kind: 'put', key: `${batch}-${i}`, value: 'v' });
      await settled(world, Promise.all(Array.from({ length: 500 }, put)));
      await world.scheduler.pass(800);
    }
    expect(a.status().hints).toBeGreaterThan(1_200);
    b.start();
    // A batch of 64 in each scan would take twenty seconds.
    await work(world, () => world.scheduler.until(() => a.status().hints === 0, 4_000));
  });

test('hints drain as fast as their target accepts them, even just after an overload', () =>
  withHints(async ({ machines: [a, b] }, drains) => {
    expect(await drains()).toBe(true);
    expect(a.status().keys + b.status().keys).toBe(3_000);
  }));

test('hints yield to clients that are answered late', () =>
  withHints(async ({ machines: [a], scheduler }, drains) => {
    const client = scheduler.clock.setInterval(() => direct(a)({ kind: 'get', key: 'key' }), 100);
    expect(await drains()).toBe(false);
    scheduler.clock.clearInterval(client);
    expect(await drains()).toBe(true);
  }));
