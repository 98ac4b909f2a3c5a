// An export asks the removed nodes that have returned. All times are virtual.

import { beforeAll, expect, test } from 'vitest';
import { direct } from './clients.mjs';
import { exportThrough } from './procedures.mjs';
import { ring, runCase } from './run.mjs';
import { loadModule } from './world.mjs';

beforeAll(loadModule);

test('an export has the version of a former member that the replicas refuse', () =>
  runCase(ring(3, { quorum: [3, 1, 1] }), async ({ world, oracle }) => {
    const { scheduler } = world;
    const [a, b, c] = world.machines;
    const putThrough = async (machine) => {
      const put = { kind: 'put', key: 'photo', value: machine.name.repeat(700_000) };
      expect((await scheduler.settle(direct(machine)(put))).value.outcome).toBe('ok');
    };
    const authors = async () => {
      const [{ versions }] = await exportThrough(world, a);
      return versions.map(({ value }) => String.fromCharCode(value[0])).sort();
    };
    for (const machine of [a, b]) oracle.stop(machine);
    await putThrough(c);
    oracle.stop(c);
    for (const machine of [a, b]) machine.start();
    await scheduler.pass(12_000);
    await putThrough(a);
    await scheduler.settle(a.thread.run(() => a.host.operator.remove(c.id, false)));
    await scheduler.pass(12_000);
    expect(await authors()).toEqual(['A']);

    c.start();
    await scheduler.pass(12_000);
    expect(a.status().members.find(({ id }) => id === c.id).membership).toBe('removed');
    expect(await authors()).toEqual(['A', 'C']);

    // The ring can converge only after a merge.
    const { value: read } = await scheduler.settle(direct(a)({ kind: 'get', key: 'photo' }));
    await scheduler.settle(
      direct(a)({ kind: 'put', key: 'photo', value: '', context: read.context }),
    );
  }));
