// A deleted key stays deleted when an old copy of it returns, with default settings.

import { beforeAll, describe, expect, test } from 'vitest';
import { addItem, deleteItems, direct } from './clients.mjs';
import { awaitHealth } from './health.mjs';
import { MINUTES_MS, restartAndWrite, restartWith, SOURCES } from './old-copies.mjs';
import { converge, ring, runCase } from './run.mjs';
import { loadModule } from './world.mjs';

beforeAll(loadModule);

const KEYS = Array.from({ length: 10 }, (_, i) => `cart-${i}`);

const settled = async ({ world }, promise) => (await world.scheduler.settle(promise)).value;
const each = (run, work) => settled(run, Promise.all(KEYS.map(work)));

/** Writes every key through A, and waits until all replicas have it. */
async function store(run) {
  await each(run, (key) => addItem(run.oracle, direct(run.world.machines[0]), key));
  await run.world.scheduler.pass(500);
}

const deleteAll = (run) =>
  each(run, (key) => deleteItems(run.oracle, direct(run.world.machines[0]), key));

/** Waits until the ring is healthy, and returns the values that all replicas together have. */
async function valuesAtRest(run) {
  const [a] = await converge(run.world);
  await awaitHealth(run, a);
  const reads = await each(run, (key) => direct(a)({ kind: 'get', key, r: 3 }));
  expect(reads.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
  return reads.flatMap(({ values }) => values);
}

describe('minutes after a delete', () => {
  test.each([
    ['restored folder', 'process', 1],
    ['restored folder', 'process', 2],
    ['old machine', 'process', 1],
    ['lost end of a journal', 'process', 1],
    ['lost end of a journal', 'worker', 2],
  ])('no key is back from the %s (%s, %i of 3)', (source, hosts, count) =>
    runCase(ring(3, { hosts }), async (run) => {
      await store(run);
      const bringBack = await SOURCES[source](run, run.world.machines.slice(-count));
      await deleteAll(run);
      await run.world.scheduler.pass(MINUTES_MS);
      await bringBack();
      expect(await valuesAtRest(run)).toEqual([]);
    }),
  );

  test('a journal whose end reads as zeros has the old values, until anti-entropy runs', () =>
    runCase(ring(3), async (run) => {
      const { world, oracle } = run;
      const [a, b, c] = world.machines;
      await store(run);
      const bringBack = SOURCES['lost end of a journal'](run, [c]);
      await deleteAll(run);
      await world.scheduler.pass(MINUTES_MS);
      for (const machine of [a, b]) oracle.stop(machine);
      bringBack();
      await world.scheduler.pass(1_000);
      expect(c.status()).toMatchObject({ keys: KEYS.length, deleted_keys: 0 });
      for (const machine of [a, b]) machine.start();
      await converge(world);
      await awaitHealth(run, a);
      expect(c.status()).toMatchObject({ keys: 0, deleted_keys: KEYS.length });
    }));

  test('the old machine of a replaced node stays, and learns of the deletes', () =>
    runCase(ring(3), async (run) => {
      const { world, oracle } = run;
      const c = world.machines[2];
      await store(run);
      oracle.stop(c);
      const old = c.disk.bytes;
      await c.disk.cut(0);
      c.start();
      await converge(world);
      await deleteAll(run);
      await world.scheduler.pass(MINUTES_MS);
      restartWith(run, [c], () => old);
      expect(await valuesAtRest(run)).toEqual([]);
      expect(c.status()).toMatchObject({ keys: 0, deleted_keys: KEYS.length });
    }));
});

/** Each sets aside what C stores, and returns what brings it back. */
const ABSENCES = {
  'was off'({ oracle }, c) {
    oracle.stop(c);
    return () => c.start();
  },
  'is restored': (run, c) => SOURCES['restored folder'](run, [c]),
};

describe.each(Object.keys(ABSENCES))('a replica that %s', (absence) => {
  test('revives no key that was updated after each of 36 restarts, and then deleted', () =>
    runCase(ring(3), async (run) => {
      const [a, , c] = run.world.machines;
      await store(run);
      const bringBack = ABSENCES[absence](run, c);
      await restartAndWrite(run, a, KEYS, 36);
      await deleteAll(run);
      bringBack();
      expect(await valuesAtRest(run)).toEqual([]);
    }));

  test('adds no sibling to a key that was updated after each of 36 restarts', () =>
    runCase(ring(3), async (run) => {
      const [a, , c] = run.world.machines;
      await store(run);
      const bringBack = ABSENCES[absence](run, c);
      await restartAndWrite(run, a, KEYS, 36);
      bringBack();
      expect(await valuesAtRest(run)).toHaveLength(KEYS.length);
    }));

  test('revives no value of a key with many tombstones, which have been merged', () =>
    runCase(ring(3), async (run) => {
      const [a, b, c] = run.world.machines;
      const putAll = (via) => each(run, (key) => direct(via)({ kind: 'put', key, value: 'v' }));
      const undo = (via, puts) =>
        each(run, (key, i) => direct(via)({ kind: 'delete', key, context: puts[i].context }));
      const first = await putAll(a);
      await run.world.scheduler.pass(500);
      const bringBack = ABSENCES[absence](run, c);
      await undo(a, first);
      for (let round = 0; round < 20; round++) {
        const via = round % 2 ? a : b;
        await undo(via, await putAll(via));
      }
      await run.world.scheduler.pass(MINUTES_MS);
      bringBack();
      expect(await valuesAtRest(run)).toEqual([]);
      const records = Object.values(run.world.limits.stateOf(c).keys);
      expect(records.map(({ length }) => length)).toEqual(KEYS.map(() => 1));
    }));
});
