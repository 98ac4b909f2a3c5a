// A removed node that returns after the ring has collected its tombstones.

import { beforeAll, expect, test } from 'vitest';
import { bytesOf, DEFAULTS, direct } from './clients.mjs';
import { askHealth } from './health.mjs';
import { ring, runCase } from './run.mjs';
import { loadModule } from './world.mjs';
import { firewall } from './zone-loss.mjs';

beforeAll(loadModule);

const KEYS = Array.from({ length: 40 }, (_, i) => `stored-${i}`);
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
