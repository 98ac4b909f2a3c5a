// A node that is removed while it runs keeps its last partition until it has delivered its hints and
// refused keys, however long that takes.

import { createHash } from 'node:crypto';
import { beforeAll, describe, expect, test } from 'vitest';
import { waitingForDown } from '../../www/server/cli/ring/waiting';
import { direct } from './clients.mjs';
import { converge, ring, runCase } from './run.mjs';
import { writeValues } from './traffic.mjs';
import { loadModule } from './world.mjs';

beforeAll(loadModule);

const MINUTE_MS = 60_000;
const KEYS = Array.from({ length: 60 }, (_, i) => `key-${i}`);

const putAll = ({ scheduler }, puts) =>
  scheduler.settle(
    Promise.all(puts.map(([via, key, value]) => direct(via)({ kind: 'put', key, value }))),
  );

function remove({ scheduler, machines: [{ host, thread }] }, { id }) {
  return scheduler.settle(thread.run(() => host.operator.remove(id)));
}

async function expectRemoved(world, leaver, ms) {
  await world.scheduler.until(() => leaver.status().membership === 'removed', ms, 500);
  expect(leaver.status()).toMatchObject({ membership: 'removed', keys: 0, hints: 0 });
}

describe.each(['process', 'worker'])('the removal of a running %s finishes', (runtime) => {
  /** Adds the node that will leave. */
  async function join(world) {
    if (runtime === 'worker') world.addWorker({ config: world.config });
    else world.addServer({ runtime, seeds: ['A'] });
    await world.scheduler.pass(4_000);
    await converge(world);
    return world.machines.at(-1);
  }

  test('over a link so slow that it takes more than a minute', () =>
    runCase(ring(3), async ({ world }) => {
      const { scheduler, network, machines } = world;
      const leaver = await join(world);
      await writeValues(world, machines[0], 240, 100_000);
      network.mbit = 0.5;
      await remove(world, leaver);
      await scheduler.pass(MINUTE_MS + 5_000);
      expect(leaver.status().membership).toBe('leaving');
      await expectRemoved(world, leaver, 600_000);
    }));

  test('with hints for a member that is down for two minutes, and receives no partition', () => {
    // The other node of its zone receives all partitions of the leaver.
    const zones = { ofNodes: ['West', 'Central', 'East', 'West'], steps: [], lost: 0 };
    return runCase(ring(3, { zones }), async ({ world, oracle }) => {
      const [a, , c] = world.machines;
      const leaver = await join(world);
      // The leaver is then the only fallback node. Hints on its successor would block the transfers.
      const keys = KEYS.filter((key) => world.limits.replicasOf(a, key).includes(a.id));
      oracle.stop(c);
      await world.scheduler.pass(12_000);
      await putAll(
        world,
        keys.map((key) => [a, key, key]),
      );
      await remove(world, leaver);
      await world.scheduler.pass(2 * MINUTE_MS);
      expect(leaver.status().hints).toBeGreaterThan(0);
      expect(a.status()).toMatchObject({ moving_partitions: 1, waiting_for: ['A'] });
      expect(waitingForDown(a.status())).toMatch(/^waiting for C .*down/);
      c.start();
      await expectRemoved(world, leaver, 15_000);
    });
  });

  // The key is in the partition that the node keeps, or in another. After a join, that other
  // partition lacks its third replica for a while.
  test.each([
    ['in its first partition', '000', false],
    ['in its last partition', 'fff', false],
    ['and a node that joins meanwhile', 'fff', true],
  ])('with a refused key %s, merged after two minutes', (_, position, isJoined) =>
    runCase(ring(2, { quorum: [3, 1, 1] }), async ({ world }) => {
      const [a, b] = world.machines;
      const leaver = await join(world);
      const key = keyAt(position);
      await putAll(
        world,
        [a, leaver].map((via) => [via, key, via.name.repeat(600_000)]),
      );
      await remove(world, leaver);
      await world.scheduler.pass(10_000);
      if (isJoined) world.addServer({ runtime: 'process', seeds: ['A'] });
      await world.scheduler.pass(2 * MINUTE_MS);
      expect(leaver.status()).toMatchObject({ membership: 'leaving', keys: 1 });
      expect(a.status().moving_partitions).toBe(1);

      const seen = new Set();
      for (let merges = 0; merges < 2; merges++) {
        const { value: read } = await world.scheduler.settle(direct(b)({ kind: 'get', key, r: 2 }));
        for (const value of read.values) seen.add(value[0]);
        const { context } = read;
        await world.scheduler.settle(direct(b)({ kind: 'put', key, value: 'merged', context }));
        await world.scheduler.pass(12_000);
      }
      expect([...seen].sort()).toEqual(['A', 'C', 'm']);
      await expectRemoved(world, leaver, 15_000);
    }),
  );
});

/** Returns a key whose position on the ring begins with these hex digits. */
function keyAt(digits) {
  for (let i = 0; ; i++) {
    const key = `photo-${i}`;
    if (createHash('md5').update(key).digest('hex').startsWith(digits)) return key;
  }
}
