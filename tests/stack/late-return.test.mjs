// A removed node that returns after the ring has collected its tombstones.

import { beforeAll, expect, test } from 'vitest';
import { report } from '../../www/server/cli/ring/health-report';
import { bytesOf, DEFAULTS, direct } from './clients.mjs';
import { askHealth } from './health.mjs';
import { NO_LIMITS } from './limits.mjs';
import { ring, runCase } from './run.mjs';
import { loadModule } from './world.mjs';
import { firewall } from './zone-loss.mjs';

beforeAll(loadModule);

const KEYS = Array.from({ length: 40 }, (_, i) => `stored-${i}`);
const OWN_KEYS = Array.from({ length: 200 }, (_, i) => `only-on-d-${i}`);
const modes = { reap_after_ms: 10_000 };
/** Long enough to replace a dead node, to collect tombstones, and to stop rejecting old versions. */
const LONG_MS = 50_000;
/** A view is longer than this, and a handshake or a probe's response shorter. */
const VIEW_BYTES_MIN = 400;

const each = async ({ scheduler }, work) =>
  (await scheduler.settle(Promise.all(KEYS.map(work)))).value;
const fill = (world) =>
  each(world, (key) => direct(world.machines[0])({ kind: 'put', key, value: key }));

async function readable(world) {
  const reads = await each(world, (key) => direct(world.machines[0])({ kind: 'get', key }));
  return KEYS.filter((_, i) => reads[i].values.join());
}

function force({ scheduler, machines: [{ host, thread }] }, { id }) {
  return scheduler.settle(thread.run(() => host.operator.remove(id, true)));
}

/** Each takes a node away, and returns what brings it back. */
const ABSENCES = {
  stopped({ oracle }, machine) {
    oracle.stop(machine);
    return () => machine.start();
  },
  suspended(_, { thread }) {
    thread.pause();
    return () => thread.resume();
  },
  'cut off': ({ world }, machine) => firewall(world, (...pair) => pair.includes(machine)),
};

test.each(Object.keys(ABSENCES))('a node that was %s revives keys only on request', (absence) =>
  runCase(ring(4, { modes }), async (run) => {
    const { world, oracle } = run;
    const { scheduler, network } = world;
    const [a, , c, d] = world.machines;
    oracle.stop(c);
    await scheduler.pass(12_000);
    await fill(world);
    await scheduler.pass(500);
    const { keys, hints } = d.status();
    expect(Math.min(keys, hints)).toBeGreaterThan(0);
    const [stored] = Object.keys(world.limits.stateOf(d).keys);
    const bringBack = await ABSENCES[absence](run, d);
    c.start();
    await force(world, d);
    await scheduler.pass(15_000);
    await each(world, async (key) => {
      const { context } = await direct(a)({ kind: 'get', key, r: 3 });
      await a.thread.run(() => a.host.delete(bytesOf(key), { ...DEFAULTS, context }));
    });
    await scheduler.pass(LONG_MS);
    expect(a.status().keys).toBe(0);

    // For some rounds of handoff, the news of its removal is lost, but probes get through.
    const { carries } = network;
    network.carries = (sender, receiver, data) =>
      (receiver.thread !== d.thread || data.length < VIEW_BYTES_MIN) &&
      carries.call(network, sender, receiver, data);
    bringBack();
    await scheduler.pass(8_000);
    expect(d.status().membership).toBe('member');
    await scheduler.settle(direct(d)({ kind: 'get', key: stored }));
    await scheduler.pass(2_000);
    network.carries = carries;
    for (const options of [{}, { handsOver: true }]) {
      await scheduler.pass(5_000);
      expect(await readable(world)).toEqual([]);
      expect(d.status()).toMatchObject({ keys, hints, is_withholding: true });
      const { value: health } = await scheduler.settle(askHealth(run, a));
      expect(health).toMatchObject({ status: 'healthy', withholding: ['D'] });
      oracle.stop(d);
      d.start(options);
    }
    await scheduler.pass(15_000);
    expect(world.lines.filter((line) => /D: .*--hand-over/.test(line))).toHaveLength(2);
    expect([await readable(world), d.status().membership]).toEqual([KEYS, 'removed']);
  }),
);

test('a late node hands over exactly the partitions whose replicas have all left', () =>
  runCase(ring(4, { modes, quorum: [2, 1, 2] }), async ({ world, oracle }) => {
    const [a, , c, d] = world.machines;
    await fill(world);
    const isOn = (key, { id }) => world.limits.replicasOf(a, key).includes(id);
    const shared = KEYS.filter((key) => isOn(key, d) && !isOn(key, c));
    for (const machine of [c, d]) oracle.stop(machine);
    for (const machine of [c, d]) await force(world, machine);
    await world.scheduler.pass(LONG_MS);
    expect(await readable(world)).not.toEqual(KEYS);
    d.start();
    await world.scheduler.pass(5_000);
    expect(await readable(world)).toEqual(KEYS);
    expect(Object.keys(world.limits.stateOf(d).keys).sort()).toEqual(shared.sort());
    expect(d.status().is_withholding).toBe(true);
  }));

test('a worker keeps its data too, and says how to join again', () =>
  runCase(ring(3, { modes }), async ({ world, oracle }) => {
    world.addWorker({ config: world.config });
    await world.scheduler.pass(4_000);
    await fill(world);
    oracle.stopTab();
    await force(world, world.machine('D'));
    await world.scheduler.pass(20_000);
    world.reloadTab();
    await world.scheduler.pass(2_000);
    expect(world.lines.join('\n')).toMatch(/D: .*could bring deleted keys back.*&as=/);
  }));

/** Stops C, and writes every key, so that D also holds hints. */
async function fillWithHints({ world, oracle }) {
  const [, , c, d] = world.machines;
  oracle.stop(c);
  await world.scheduler.pass(12_000);
  await fill(world);
  await world.scheduler.pass(500);
  expect(d.status().hints).toBeGreaterThan(0);
}

async function deleteKeys(world) {
  const [a] = world.machines;
  await world.scheduler.pass(15_000);
  await each(world, async (key) => {
    const { context } = await direct(a)({ kind: 'get', key, r: 3 });
    await a.thread.run(() => a.host.delete(bytesOf(key), { ...DEFAULTS, context }));
  });
}

/** Deletes every key, and waits until the ring accepts old versions of them again. */
async function deleteAndCollect(world) {
  await deleteKeys(world);
  await world.scheduler.pass(LONG_MS);
  expect(world.machines[0].status().keys).toBe(0);
}

const hasLeft = (machine) => machine.status() && machine.status().membership !== 'member';

/** Each removes D, and ends when D knows that but still holds data. */
const REMOVALS = {
  async 'as a replica'({ world }) {
    const [, , c, d] = world.machines;
    await force(world, d);
    await world.scheduler.until(() => hasLeft(d), 5_000, 1);
    c.start();
  },
  async 'after it was replaced'({ world, oracle }) {
    const [a, , c, d] = world.machines;
    oracle.stop(d);
    c.start();
    await world.scheduler.pass(12_000);
    await force(world, d);
    await world.scheduler.until(() => a.status().moving_partitions === 0, 8_000);
    d.start();
    await world.scheduler.until(() => hasLeft(d), 5_000, 1);
  },
};

const INTERRUPTIONS = Object.keys(REMOVALS).flatMap((removal) =>
  Object.keys(ABSENCES).map((absence) => [removal, absence]),
);

test.each(INTERRUPTIONS)(
  'a node that learns of its removal %s, and is then %s, revives no key',
  (removal, absence) =>
    runCase(ring(4, { modes }), async (run) => {
      const { world } = run;
      const d = world.machines[3];
      await fillWithHints(run);
      await REMOVALS[removal](run);
      expect(d.status()).toMatchObject({ membership: 'leaving', is_withholding: false });
      const bringBack = await ABSENCES[absence](run, d);
      await deleteAndCollect(world);
      bringBack();
      await world.scheduler.pass(15_000);
      expect(await readable(world)).toEqual([]);
      expect(d.status().is_withholding).toBe(true);
    }),
);

/** Leaves D outside the ring, with hints for C, which is down. */
async function strandHints(run) {
  await fillWithHints(run);
  const [a, , c, d] = run.world.machines;
  await REMOVALS['after it was replaced'](run);
  run.oracle.stop(c);
  await run.world.scheduler.pass(3_000);
  expect(a.status().moving_partitions).toBe(0);
  expect(d.status().hints).toBeGreaterThan(0);
}

const hasWarned = ({ lines }) => lines.some((line) => line.includes('--hand-over'));

test.each([
  [0, false],
  [LONG_MS, true],
])('a node that was replaced, and waits %i ms for a member, is late: %s', (ms, isLate) =>
  runCase(ring(4, { modes: { reap_after_ms: 30_000 } }), async (run) => {
    const { world } = run;
    const [, , c, d] = world.machines;
    await strandHints(run);
    await world.scheduler.pass(ms);
    c.start();
    await world.scheduler.pass(10_000);
    expect([d.status().hints > 0, hasWarned(world)]).toEqual([isLate, isLate]);
  }),
);

test('a replaced node stops ten seconds before the minute ends, for packets in flight', () =>
  runCase(ring(4), async (run) => {
    const { world } = run;
    const d = world.machines[3];
    await fillWithHints(run);
    run.oracle.stop(d);
    const removedAt = world.scheduler.now;
    await force(world, d);
    world.machines[2].start();
    await world.scheduler.pass(25_000);
    OBSTACLES['unreachable from it'](world);
    d.start();
    await world.scheduler.until(() => d.status()?.is_withholding, 60_000, 100);
    expect((world.scheduler.now - removedAt) / 1000).toBeCloseTo(50, 0);
    world.network.loss = null;
  }));

test('a removal that takes long, and is interrupted, does not make its node late', () =>
  runCase(ring(4, { modes }), async (run) => {
    const { world } = run;
    const [, , c, d] = world.machines;
    await fillWithHints(run);
    await force(world, d);
    await world.scheduler.pass(5_000);
    const bringBack = ABSENCES.suspended(run, d);
    await world.scheduler.pass(LONG_MS);
    bringBack();
    await world.scheduler.pass(5_000);
    c.start();
    await world.scheduler.pass(20_000);
    expect([d.status().membership, hasWarned(world)]).toEqual(['removed', false]);
  }));

test('contact with a node that has been removed meanwhile does not keep a node in time', () =>
  // D must draw E often enough for gossip.
  runCase(ring(5, { modes: { ...modes, gossip_interval_ms: 250 } }), async (run) => {
    const { world } = run;
    const [, , , d, e] = world.machines;
    await fillWithHints(run);
    await REMOVALS['after it was replaced'](run);
    const isApart = (machine) => machine === d || machine === e;
    const reconnect = await firewall(world, (one, other) => isApart(one) !== isApart(other));
    await force(world, e);
    await deleteAndCollect(world);
    reconnect();
    await world.scheduler.pass(15_000);
    expect(await readable(world)).toEqual([]);
    expect(d.status().is_withholding).toBe(true);
  }));

test('a node that was given up in time, and is then suspended, still hands over its last copies', () =>
  runCase(ring(3, { modes, quorum: [1, 1, 1] }), async (run) => {
    const { world, oracle } = run;
    const c = world.machines[2];
    await fill(world);
    oracle.stop(c);
    await world.scheduler.pass(12_000);
    await force(world, c);
    await world.scheduler.pass(3_000);
    c.start();
    await world.scheduler.until(() => hasLeft(c), 5_000, 1);
    const bringBack = ABSENCES.suspended(run, c);
    await world.scheduler.pass(LONG_MS);
    expect(await readable(world)).not.toEqual(KEYS);
    bringBack();
    await world.scheduler.pass(15_000);
    expect(await readable(world)).toEqual(KEYS);
  }));

/** Each keeps C from accepting D's data, although all members are up, and returns what ends that. */
const OBSTACLES = {
  // Behind a firewall, another member would relay the packets.
  'unreachable from it'({ network }) {
    network.loss = { percent: 100, names: ['C', 'D'] };
    return () => (network.loss = null);
  },
  full({ limits, machines: [, , c] }) {
    limits.peerOf(c).setLimits(NO_LIMITS.siblings, 1, NO_LIMITS.hints);
    return () => limits.makeRoom(c);
  },
};

/** Removes D, which returns in time, with writes that no other node has. C accepts none of them. */
async function blockHandover({ world, oracle }, obstacle) {
  const { scheduler } = world;
  const [a, , , d] = world.machines;
  await fill(world);
  await scheduler.pass(500);
  const reconnect = await firewall(world, (...pair) => pair.includes(d));
  await scheduler.pass(12_000);
  const put = (key) => direct(d)({ kind: 'put', key, value: 'v' });
  await scheduler.settle(Promise.all(OWN_KEYS.map(put)));
  oracle.stop(d);
  reconnect();
  await force(world, d);
  await scheduler.until(() => a.status().moving_partitions === 0, 8_000);
  const unblock = OBSTACLES[obstacle](world);
  d.start();
  return unblock;
}

test.each(Object.keys(OBSTACLES))(
  'a removed node that waits long for a replica that is %s revives no key, and keeps its own writes',
  (obstacle) =>
    runCase(ring(4, { modes, quorum: [3, 2, 1] }), async (run) => {
      const { world, oracle } = run;
      const [a, , c, d] = world.machines;
      const unblock = await blockHandover(run, obstacle);
      await deleteKeys(world);
      await world.scheduler.pass(LONG_MS);
      expect(KEYS.filter((key) => key in world.limits.stateOf(a).keys)).toEqual([]);
      unblock();
      await world.scheduler.pass(30_000);
      expect(await readable(world)).toEqual([]);

      const { keys, hints, is_withholding } = d.status();
      expect([is_withholding, keys > 0]).toEqual([true, true]);
      const amount = new RegExp(`withholds ${keys} keys and ${hints} hints?\\b.*--hand-over`);
      const { value: health } = await world.scheduler.settle(askHealth(run, a));
      expect(report({ ...health, ring: 'r' })).toMatch(amount);
      expect(world.lines.filter((line) => amount.test(line))).toHaveLength(1);

      oracle.stop(d);
      d.start({ handsOver: true });
      await world.scheduler.pass(30_000);
      expect(d.status().membership).toBe('removed');
      const isOnC = (key) => world.limits.replicasOf(a, key).includes(c.id);
      const stored = world.limits.stateOf(c).keys;
      expect(OWN_KEYS.filter((key) => key in stored)).toEqual(OWN_KEYS.filter(isOnC));
    }),
);

test.each(Object.keys(OBSTACLES))(
  'a node that is removed while it runs revives no key, although a replica is %s for long',
  (obstacle) =>
    runCase(ring(4, { modes }), async ({ world }) => {
      const d = world.machines[3];
      await fill(world);
      await world.scheduler.pass(500);
      const unblock = OBSTACLES[obstacle](world);
      await force(world, d);
      await deleteKeys(world);
      await world.scheduler.pass(LONG_MS);
      expect(d.status().membership).toBe('leaving');
      unblock();
      await world.scheduler.pass(30_000);
      expect([await readable(world), d.status().membership]).toEqual([[], 'removed']);
    }),
);

test('a machine that was removed, and replaced under a new name, revives no key when it boots', () =>
  runCase(ring(3, { modes }), async (run) => {
    const { world, oracle } = run;
    const [a, , old] = world.machines;
    await fill(world);
    await world.scheduler.pass(500);
    oracle.stop(old);
    await world.scheduler.pass(12_000);
    await world.scheduler.settle(a.thread.run(() => a.host.operator.remove(old.id, false)));
    await world.scheduler.settle(world.addServer({ runtime: 'process', seeds: ['A'] }));
    const successor = world.machine('D');
    await deleteAndCollect(world);

    // Under one name, the old machine would take the place of its restarting successor.
    oracle.stop(successor);
    old.start();
    await world.scheduler.pass(15_000);
    successor.start();
    await world.scheduler.pass(30_000);
    expect(await readable(world)).toEqual([]);
    expect(old.status()).toMatchObject({ keys: KEYS.length, is_withholding: true });
    const { value: health } = await world.scheduler.settle(askHealth(run, successor));
    expect(health).toMatchObject({ status: 'healthy', members: 3, withholding: ['C'] });
  }));
