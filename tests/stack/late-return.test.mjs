// A removed node that returns hands over all that it has, and revives no deleted key.

import { beforeAll, expect, test } from 'vitest';
import { direct } from './clients.mjs';
import { askHealth } from './health.mjs';
import { NO_LIMITS } from './limits.mjs';
import { remove } from './procedures.mjs';
import { converge, ring, runCase } from './run.mjs';
import { loadModule } from './world.mjs';
import { firewall } from './zone-loss.mjs';

beforeAll(loadModule);

const KEYS = Array.from({ length: 40 }, (_, i) => `stored-${i}`);
const OWN_KEYS = Array.from({ length: 200 }, (_, i) => `only-on-d-${i}`);
/** A real node ignores this setting. One that obeyed it would fail these tests. */
const modes = { reap_after_ms: 10_000 };
/** Long enough to replace a dead node, and several times `reap_after_ms`. */
const LONG_MS = 50_000;
/** A view is longer than this, and a handshake or a probe's response shorter. */
const VIEW_BYTES_MIN = 400;

const each = async ({ scheduler }, work) =>
  (await scheduler.settle(Promise.all(KEYS.map(work)))).value;
const fill = (world) =>
  each(world, (key) => direct(world.machines[0])({ kind: 'put', key, value: key }));

async function readable(world) {
  const reads = await each(world, (key) => direct(world.machines[0])({ kind: 'get', key }));
  return KEYS.filter((_, i) => reads[i].values.length > 0);
}

async function deleteKeys(world) {
  const send = direct(world.machines[0]);
  await world.scheduler.pass(15_000);
  await each(world, async (key) => {
    const { context } = await send({ kind: 'get', key, r: 3 });
    await send({ kind: 'delete', key, context });
  });
}

async function deleteAndWait(world) {
  await deleteKeys(world);
  await world.scheduler.pass(LONG_MS);
  expect(world.machines[0].status().keys).toBe(0);
}

/** Expects that a node finishes its removal with an empty store. */
async function expectHandedOver({ scheduler }, machine) {
  await scheduler.until(() => machine.status()?.membership === 'removed', 30_000, 500);
  await scheduler.pass(5_000);
  const empty = { keys: 0, deleted_keys: 0, hints: 0 };
  expect(machine.status()).toMatchObject({ membership: 'removed', ...empty });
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

test.each(Object.keys(ABSENCES))('a node that was %s revives no key', (absence) =>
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
    await deleteAndWait(world);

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
    expect(await readable(world)).toEqual([]);
    await expectHandedOver(world, d);
    expect(await readable(world)).toEqual([]);
    const { value: health } = await scheduler.settle(askHealth(run, a));
    expect(health.status).toBe('healthy');
  }),
);

test('writes that only two removed nodes have are readable when those return a minute later', () =>
  runCase(ring(5), async (run) => {
    const { world, oracle } = run;
    const { scheduler, machines } = world;
    const [stayers, leavers] = [machines.slice(0, 3), machines.slice(3)];
    for (const machine of stayers) oracle.stop(machine);
    await scheduler.pass(12_000);
    const puts = await each(world, (key) => direct(leavers[0])({ kind: 'put', key, value: key }));
    expect(puts.map(({ outcome }) => outcome)).toEqual(KEYS.map(() => 'ok'));
    for (const machine of leavers) oracle.stop(machine);
    for (const machine of stayers) machine.start();
    await scheduler.pass(12_000);
    for (const machine of leavers) {
      machine.keepsFolder = true;
      await scheduler.settle(remove(run, machine, stayers[0], false));
    }
    await scheduler.pass(75_000);
    expect(await readable(world)).toEqual([]);
    for (const machine of leavers) machine.start();
    await scheduler.pass(30_000);
    expect(await readable(world)).toEqual(KEYS);
    for (const machine of leavers) await expectHandedOver(world, machine);
  }));

test('a late node hands over the partitions whose replicas have all left, and the others', () =>
  runCase(ring(4, { modes, quorum: [2, 1, 2] }), async ({ world, oracle }) => {
    const [, , c, d] = world.machines;
    await fill(world);
    for (const machine of [c, d]) oracle.stop(machine);
    for (const machine of [c, d]) await force(world, machine);
    await world.scheduler.pass(LONG_MS);
    expect(await readable(world)).not.toEqual(KEYS);
    d.start();
    await world.scheduler.pass(5_000);
    expect(await readable(world)).toEqual(KEYS);
    await expectHandedOver(world, d);
  }));

test('a removed worker hands over its data too, when its tab is opened again', () =>
  runCase(ring(3, { modes }), async ({ world, oracle }) => {
    world.addWorker({ config: world.config });
    await world.scheduler.pass(4_000);
    await fill(world);
    oracle.stopTab();
    await force(world, world.machine('D'));
    await deleteAndWait(world);
    world.reloadTab();
    await converge(world);
    expect(world.machine('D').status()).toMatchObject({ keys: 0, hints: 0 });
    expect(await readable(world)).toEqual([]);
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
      expect(d.status().membership).toBe('leaving');
      const bringBack = await ABSENCES[absence](run, d);
      await deleteAndWait(world);
      bringBack();
      await expectHandedOver(world, d);
      expect(await readable(world)).toEqual([]);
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

test('a node that was replaced delivers its hints, however long it waits for a member', () =>
  runCase(ring(4, { modes }), async (run) => {
    const { world } = run;
    const [, , c, d] = world.machines;
    await strandHints(run);
    await world.scheduler.pass(LONG_MS);
    c.start();
    await expectHandedOver(world, d);
  }));

test('a removal that takes long, and is interrupted, finishes', () =>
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
    await expectHandedOver(world, d);
  }));

test('two removed nodes that had contact only with each other revive no key', () =>
  // D must draw E often enough for gossip.
  runCase(ring(5, { modes: { ...modes, gossip_interval_ms: 250 } }), async (run) => {
    const { world } = run;
    const [, , , d, e] = world.machines;
    await fillWithHints(run);
    await REMOVALS['after it was replaced'](run);
    const isApart = (machine) => machine === d || machine === e;
    const reconnect = await firewall(world, (one, other) => isApart(one) !== isApart(other));
    await force(world, e);
    await deleteAndWait(world);
    reconnect();
    for (const machine of [d, e]) await expectHandedOver(world, machine);
    expect(await readable(world)).toEqual([]);
  }));

test('a node that was removed by force, and is then suspended, hands over its last copies', () =>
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

/** Removes D, which returns with writes that no other node has. C accepts none of them. */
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
  'a removed node that waits long for a replica that is %s revives no key, and delivers its own writes',
  (obstacle) =>
    runCase(ring(4, { modes, quorum: [3, 2, 1] }), async (run) => {
      const { world } = run;
      const [a, , c, d] = world.machines;
      const unblock = await blockHandover(run, obstacle);
      await deleteKeys(world);
      await world.scheduler.pass(LONG_MS);
      expect(d.status().keys).toBeGreaterThan(0);
      unblock();
      await expectHandedOver(world, d);
      expect(await readable(world)).toEqual([]);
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
    await deleteAndWait(world);

    // Under one name, the old machine would take the place of its restarting successor.
    oracle.stop(successor);
    old.start();
    await world.scheduler.pass(15_000);
    successor.start();
    await world.scheduler.pass(30_000);
    expect(await readable(world)).toEqual([]);
    await expectHandedOver(world, old);
    const { value: health } = await world.scheduler.settle(askHealth(run, successor));
    expect(health).toMatchObject({ status: 'healthy', members: 3 });
  }));
