// What `ring health` says about the loss of a zone, against where the keys' replicas are.

import { beforeAll, expect, test } from 'vitest';
import { HealthCheck } from '../../www/pkg/dynamo_peer.js';
import { report } from '../../www/server/cli/ring/health-report';
import { waitingForDown } from '../../www/server/cli/ring/waiting';
import { askHealth } from './health.mjs';
import { ring, runCase } from './run.mjs';
import { loadModule, replace } from './world.mjs';
import { firewall } from './zone-loss.mjs';

beforeAll(loadModule);

const KEYS = Array.from({ length: 500 }, (_, i) => `key-${i}`);

const inZones = (names, more) => {
  const ofNodes = names.split(' ');
  return ring(ofNodes.length, { zones: { ofNodes, steps: [], lost: 0 }, ...more });
};

/** Returns the fewest replicas that any key has left after the loss of any zone. */
function fewestLeft({ machines, limits }) {
  const zoneOf = (id) => machines.find((one) => one.id === id).zone;
  const placements = KEYS.map((key) => limits.replicasOf(machines[0], key).map(zoneOf));
  const left = (zones) => zones.map((lost) => zones.filter((zone) => zone !== lost).length);
  return Math.min(...placements.flatMap(left));
}

async function expectTruth(run, left) {
  const { world } = run;
  expect(fewestLeft(world)).toBe(left);
  const { value: health } = await world.scheduler.settle(askHealth(run, world.machines[0]));
  expect(health.survives_zone_loss).toBe(left > 0);
  expect(report({ ...health, ring: 'r' })).toContain(
    left > 0 ? `with at least ${left} replica` : 'Not every key would survive',
  );
  return health;
}

test.each([
  ['West West West', 0],
  ['West West East', 1],
  ['West Central East', 2],
])('with nodes in %s, the loss of the worst zone leaves %i of 3 replicas', (names, left) =>
  runCase(inZones(names), (run) => expectTruth(run, left)),
);

test('a second zone protects no key before it has received its replicas', () =>
  runCase(inZones('West West West East', { size: 3 }), async (run) => {
    const { world, oracle } = run;
    world.addServer({ runtime: 'process', seeds: ['A'] });
    await world.scheduler.until(() => world.machine('A').status().zones.length === 2, 10_000, 1);
    oracle.stop(world.machine('D'));
    expect((await expectTruth(run, 0)).zones).toHaveLength(2);
  }));

test('a stalled join leaves no partition in one zone, and the status names its node', () =>
  runCase(inZones('West East West East East West West', { size: 4 }), async ({ world, oracle }) => {
    const [a] = world.machines;
    const join = () => world.addServer({ runtime: 'process', seeds: ['A'] });
    join();
    await world.scheduler.until(() => a.status().members.length === 5, 10_000, 1);
    oracle.stop(world.machine('E'));
    join();
    join();
    await world.scheduler.pass(15_000);
    expect(fewestLeft(world)).toBe(1);
    expect(waitingForDown(a.status())).toMatch(/^waiting for E /);
  }));

/** Expects every node to withhold the promise, for this reason. */
async function expectDoubt(run, reason) {
  for (const machine of run.world.machines) {
    const { value: health } = await run.world.scheduler.settle(askHealth(run, machine));
    expect([health.status, health.survives_zone_loss]).toEqual(['healthy', true]);
    const text = report({ ...health, ring: 'r' });
    expect(text).toMatch(reason);
    expect(text).not.toContain('would survive');
  }
}

test('zones that are linked only through a third are reported, and logged once', () =>
  runCase(inZones('West Central East'), async (run) => {
    const { world } = run;
    const open = await firewall(world, (...pair) => pair.every(({ name }) => name !== 'A'));
    await world.scheduler.pass(60_000);
    await expectDoubt(run, /^Warning: B and C rely on West .* --advertise address of B and C/m);
    const logged = world.lines.flatMap(
      (line) => /.: cannot connect to .(?=.*--advertise)/.exec(line) ?? [],
    );
    expect(logged.sort()).toEqual(['B: cannot connect to C', 'C: cannot connect to B']);
    open();
    await world.scheduler.pass(4_000);
    await expectTruth(run, 2);
  }));

test('a node that was started in another zone is reported', () =>
  runCase(inZones('West Central East'), async (run) => {
    const restart = (zone) => {
      run.oracle.stop(run.world.machine('C'));
      run.world.machine('C').start({ zone });
      return run.world.scheduler.pass(2_000);
    };
    await restart('West');
    await expectDoubt(run, /^Warning: C was started in "West", but the ring has it in "East"/m);
    await restart('East');
  }));

test('tabs of two browsers rely on their server, which is no mistake', () =>
  runCase(inZones('West Central East', { size: 1, quorum: [3, 1, 1] }), async (run) => {
    const { world } = run;
    const { carries } = world.network;
    // Only channels have names, and different browsers share none.
    world.network.carries = (sender, receiver, data) =>
      !(sender.name && [sender, receiver].every(({ thread }) => world.machine(thread.name))) &&
      carries.call(world.network, sender, receiver, data);
    for (const zone of ['Central', 'East']) world.addWorker({ config: world.config, zone });
    await world.scheduler.pass(15_000);
    await expectDoubt(run, /^B and C have no address, like all browser tabs, and rely on West/m);
  }));

test('nothing is promised for nodes that report no links', () =>
  runCase(inZones('West Central East'), async (run) => {
    const restore = replace([[HealthCheck.prototype, 'onLocation', () => {}]]);
    await expectDoubt(run, /^The links of A, B and C could not be checked/m).finally(restore);
  }));

test('a link that fails briefly, again and again, is not blamed on an address', () =>
  runCase(inZones('West Central East'), async ({ world }) => {
    for (let outage = 0; outage < 6; outage++) {
      const open = await firewall(world, (...pair) => pair.every(({ name }) => name !== 'A'));
      await world.scheduler.pass(2_000);
      open();
      await world.scheduler.pass(6_000);
    }
    expect(world.lines.filter((line) => line.includes('--advertise'))).toEqual([]);
  }));
