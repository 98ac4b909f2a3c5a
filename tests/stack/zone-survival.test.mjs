// What `ring health` says about the loss of a zone, against where the keys' replicas are.

import { beforeAll, expect, test } from 'vitest';
import { report } from '../../www/server/cli/ring/health-report';
import { askHealth } from './health.mjs';
import { ring, runCase } from './run.mjs';
import { loadModule } from './world.mjs';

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
