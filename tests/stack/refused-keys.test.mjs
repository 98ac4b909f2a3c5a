// Keys whose siblings exceed the limits of a record, on each path that moves records.

import { beforeAll, describe, expect, test } from 'vitest';
import { bytesOf, direct } from './clients.mjs';
import { NO_LIMITS } from './limits.mjs';
import { exportThrough } from './procedures.mjs';
import { converge, ring as processes, runCase } from './run.mjs';
import { loadModule } from './world.mjs';

const keys = (count, name = 'other') => Array.from({ length: count }, (_, i) => `${name}-${i}`);
const ring = (size, quorum, more) => processes(size, { hosts: 'durable-object', quorum, ...more });
const TWO_SIBLINGS = { limits: { ...NO_LIMITS, siblings: 2 } };

beforeAll(loadModule);

/** Sends all requests at once, each through its machine. All must succeed. */
async function send({ scheduler }, requests) {
  const replies = requests.map(([machine, request]) => direct(machine)(request));
  const { value } = await scheduler.settle(Promise.all(replies));
  expect(value.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
  await scheduler.pass(100);
  return value;
}
const put = (machine, key, value = key) => [machine, { kind: 'put', key, value }];
const fill = (world, machine, all) =>
  send(
    world,
    all.map((key) => put(machine, key)),
  );
const named = (machine) => machine.status().refused_keys.map(({ key }) => key);

/** Returns the values of a key in an export, sorted. */
async function exported(world, machine, key) {
  const records = await exportThrough(world, machine);
  const { versions } = records.find((one) => Buffer.from(one.key).equals(bytesOf(key)));
  return versions.map(({ value }) => Buffer.from(value).toString()).sort();
}

/** Reads all replicas, and replaces what they have with `value`. Returns the values it has read. */
async function merge(world, machine, key, r, value = 'merged') {
  const [{ values, context }] = await send(world, [[machine, { kind: 'get', key, r }]]);
  await send(world, [[machine, { kind: 'put', key, value, context }]]);
  await world.scheduler.pass(12_000);
  return values;
}

/** Returns the replicas of a key, and the other machines. */
function placesOf({ machines, limits }, key) {
  const ids = limits.replicasOf(machines[0], key);
  const isReplica = ({ id }) => ids.includes(id);
  return [machines.filter(isReplica), machines.filter((one) => !isReplica(one))];
}

async function whileDown({ world, oracle }, machine, work) {
  oracle.stop(machine);
  await world.scheduler.pass(12_000);
  await work();
  machine.start();
}

test('anti-entropy and a refill bring all other keys, and a merge ends the naming', () =>
  runCase(ring(3, [3, 1, 1]), async (run) => {
    const { world, oracle } = run;
    const [a, , c] = world.machines;
    const puts = world.machines.map((one) => put(one, 'my photo', one.name.repeat(600_000)));
    await send(world, puts);
    await whileDown(run, c, () => fill(world, a, keys(300)));
    await world.scheduler.pass(25_000);
    expect(c.status().keys).toBe(301);

    oracle.stop(c);
    await c.disk.cut(0);
    c.start();
    await converge(world);
    expect(c.status()).toMatchObject({ keys: 301, is_refilling: false });
    expect(world.lines.join()).toMatch(/key "my photo".*GET \/rings\/swarm\/keys\/my%20photo\?r=3/);

    await world.scheduler.pass(120_000);
    expect(world.machines.map(named)).toEqual([['my photo'], ['my photo'], ['my photo']]);
    expect(await merge(world, a, 'my photo', 3)).toHaveLength(2);
    expect(world.machines.flatMap(named)).toEqual([]);
  }));

test('a put that other replicas refuse fails at once, and says how to merge the key', () =>
  runCase(ring(3, [3, 2, 2]), async ({ world }) => {
    const puts = world.machines.map((one) => put(one, 'photo', one.name.repeat(600_000)));
    const replies = Promise.all(puts.map(([machine, request]) => direct(machine)(request)));
    const { value } = await world.scheduler.settle(replies, 500);
    expect(value.map(({ outcome }) => outcome)).toEqual(['timeout', 'timeout', 'timeout']);
    for (const { error } of value) expect(error).toMatch(/versions of the key "photo".*To merge/);
  }));

test('a key is no longer named once nobody offers its refused version', () =>
  runCase(ring(3, [3, 3, 3], TWO_SIBLINGS), async ({ world }) => {
    const [a, b] = world.machines;
    for (const value of 'xy') await send(world, [put(a, 'full', value)]);
    await world.scheduler.settle(direct(a)({ kind: 'put', key: 'full', value: 'z' }));
    await world.scheduler.pass(1_000);
    expect(named(b)).toEqual(['full']);
    await world.scheduler.pass(60_000);
    expect(named(b)).toEqual([]);
  }));

describe.each(['dotted', 'vector-clock'])('under %s', (versioning) => {
  test.each([3, 4])(
    'a node leaves a ring of %i, and keeps only its last partition and what is refused',
    (size) =>
      runCase(ring(size, [3, 1, 1], { modes: { versioning } }), async ({ world }) => {
        const [replicas] = placesOf(world, 'photo');
        const [stayer, , leaver] = replicas;
        await fill(world, stayer, keys(200));
        await send(
          world,
          replicas.map((one) => put(one, 'photo', one.name.repeat(600_000))),
        );
        // In the larger ring, the successor first takes another replica's version.
        for (const { id } of size === 4 ? [leaver, replicas[1]] : [leaver]) {
          await world.scheduler.settle(stayer.thread.run(() => stayer.host.operator.remove(id)));
          await world.scheduler.pass(20_000);
        }
        const holder = size === 4 ? replicas[1] : leaver;
        expect(stayer.status()).toMatchObject({ moving_partitions: 1, keys: 201 });
        expect(holder.status().membership).toBe('leaving');
        const isAstray = (key) => !placesOf(world, key)[0].includes(holder);
        expect(Object.keys(world.limits.stateOf(holder).keys).filter(isAstray)).toEqual(['photo']);
        expect(named(holder)).toEqual(['photo']);
        const authors = (await exported(world, stayer, 'photo')).map(([letter]) => letter);
        expect(authors).toEqual(replicas.map(({ name }) => name).sort());

        const seen = [...(await merge(world, stayer, 'photo', 2))];
        seen.push(...(await merge(world, stayer, 'photo', 2)));
        expect(new Set(seen.map(([letter]) => letter))).toEqual(
          new Set([...replicas.map(({ name }) => name), 'm']),
        );
        expect(holder.status()).toMatchObject({ membership: 'removed', keys: 0 });
      }),
  );
});

test('under a record clock, an export has the versions that replicas refuse', () =>
  runCase(ring(3, [3, 1, 1], { modes: { versioning: 'record-clock' } }), async ({ world }) => {
    const puts = world.machines.map((one) => put(one, 'photo', one.name.repeat(600_000)));
    await send(world, puts);
    await world.scheduler.pass(20_000);
    expect(world.machines.flatMap(named)).toContain('photo');
    const authors = (await exported(world, world.machines[0], 'photo')).map(([letter]) => letter);
    expect(authors).toEqual([...'ABC']);
  }));

test('refused hints stay, hold up no others, and arrive in parts after merges', () =>
  runCase(ring(2, [1, 1, 1], TWO_SIBLINGS), async (run) => {
    const { world } = run;
    const [a, b] = world.machines;
    const onB = (all) => all.filter((key) => placesOf(world, key)[0][0] === b);
    const [full, others] = [onB(keys(400, 'full')), onB(keys(200))];
    const twice = async (values) => {
      for (const value of values) {
        await send(
          world,
          full.map((key) => put(a, key, value)),
        );
      }
    };
    await twice('12');
    await whileDown(run, b, async () => {
      await twice('34');
      await fill(world, a, others);
    });
    await world.scheduler.pass(10_000);
    expect(a.status()).toMatchObject({ hints: full.length, has_more_refused_keys: true });
    expect(named(b).sort()).toEqual(full.toSorted());
    expect(await exported(world, b, full[0])).toEqual([...'1234']);

    const seen = [];
    for (let i = 0; i < 3; i++) seen.push(...(await merge(world, a, full[0], 1)));
    expect(seen.filter((value) => value !== 'merged').sort()).toEqual([...'1234']);
    expect(a.status().hints).toBe(full.length - 1);
    world.limits.siblings = NO_LIMITS.siblings;
  }));

test('an export has all versions of a key whose hints together exceed a message', () => {
  const deployment = { hinted_handoff: false, anti_entropy: false };
  return runCase(ring(3, [2, 1, 1], { deployment }), async (run) => {
    const { world } = run;
    const [replicas, [fallback]] = placesOf(world, 'photo');
    await fill(world, fallback, keys(20));
    for (const one of replicas) {
      const write = () => send(world, [put(fallback, 'photo', one.name.repeat(700_000))]);
      await whileDown(run, one, write);
      await world.scheduler.pass(3_000);
    }
    // Only the hints remain.
    for (const one of replicas) {
      run.oracle.stop(one);
      await one.disk.cut(0);
    }
    for (const one of replicas) one.start();
    await world.scheduler.pass(20_000);
    const values = await exported(world, replicas[0], 'photo');
    expect(values.map(({ length }) => length)).toEqual([700_000, 700_000]);
  });
});
