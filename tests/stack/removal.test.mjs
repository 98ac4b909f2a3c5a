// Removals whose nodes fail: what waits, what force gives up, and what is said about it.

import { beforeAll, expect, test } from 'vitest';
import { strandedOf } from '../../www/src/live/observing/members';
import { addItem, direct } from './clients.mjs';
import { awaitHealth } from './health.mjs';
import { converge, runCase } from './run.mjs';
import { command } from './steps.mjs';
import { loadModule } from './world.mjs';

const KEYS = Array.from({ length: 60 }, (_, i) => `stored-${i}`);
/** Longer than it takes to suspect a node, and to move its partitions. */
const LONG_MS = 40_000;
const ring = (quorum, size, modes) => ({
  seed: 1,
  hosts: 'durable-object',
  size,
  quorum,
  modes,
  steps: [],
});

beforeAll(loadModule);

async function request(world, machine, make) {
  const { value } = await world.scheduler.settle(Promise.all(KEYS.map(make).map(direct(machine))));
  await world.scheduler.pass(100);
  return value;
}
const fill = (world) =>
  request(world, world.machines[0], (key) => ({ kind: 'put', key, value: key }));
async function missing(world) {
  const reads = await request(world, world.machines[0], (key) => ({
    kind: 'get',
    key,
    r: world.config.n,
  }));
  return KEYS.filter((key, i) => reads[i].values.join() !== key);
}

async function remove(world, { id }, isForced) {
  const [{ host, thread }] = world.machines;
  return (await world.scheduler.settle(thread.run(() => host.operator.remove(id, isForced)))).value;
}

/** Begins to remove the last N founders, which are neighbours, and stops them before data moves. */
async function strand(world) {
  const leavers = world.machines.slice(-world.config.n);
  const [via] = world.machines;
  const replicasOf = (key) => world.page.reports.call(via.id, 'report', { keys: [key] });
  const page = await world.openPage();
  const { value: reports } = await world.scheduler.settle(
    page.run(() => Promise.all(KEYS.map(replicasOf))),
  );
  const isStranded = ({ replicas }) => replicas.every((id) => leavers.some((one) => one.id === id));
  const keys = reports
    .map(({ node }) => node.named[0])
    .filter(isStranded)
    .map(({ key }) => key);
  // The leavers answer the checks, but never learn of their removal.
  const { carries } = world.network;
  const removals = leavers.map(({ id }) =>
    via.thread.run(() => via.host.operator.remove(id, false)),
  );
  const hasBegun = () => via.status().members.some(({ membership }) => membership === 'leaving');
  world.network.carries = (sender, ...rest) =>
    !(leavers.some(({ thread }) => thread === sender.thread) && hasBegun()) &&
    carries.call(world.network, sender, ...rest);
  const { value } = await world.scheduler.settle(Promise.all(removals));
  expect(value).toEqual(leavers.map(() => ({})));
  for (const { thread } of leavers) thread.end();
  world.network.carries = carries;
  await world.scheduler.pass(LONG_MS);
  // Each of eight founders begins the preference list of an eighth of the 128 partitions.
  return { leavers, keys, nodes: leavers.map(({ name }) => name), partitions: 16 };
}

const QUORUMS = [[[3, 2, 2]], [[1, 1, 1]]];

test.each(QUORUMS)('with N, R, W = %j, a removal waits for the only replicas', (quorum) =>
  runCase(ring(quorum, 8), async ({ world }) => {
    await fill(world);
    const { leavers, nodes, partitions } = await strand(world);
    const { members, stranded, waiting_for } = world.machines[1].status();
    expect(members.filter(({ membership }) => membership === 'removed')).toEqual([]);
    expect([stranded.nodes.map(({ name }) => name), waiting_for]).toEqual([nodes, nodes]);
    expect([stranded.partitions, strandedOf(world.page.members)]).toEqual([partitions, stranded]);
    // One replica is enough.
    leavers[0].start();
    await world.scheduler.pass(LONG_MS);
    expect(world.machines[0].status()).toMatchObject({ moving_partitions: 0, stranded: null });
    expect(await missing(world)).toEqual([]);
  }),
);

test.each(QUORUMS)('with N, R, W = %j, force says what it gives up', (quorum) =>
  runCase(ring(quorum, 8), async ({ world }) => {
    await fill(world);
    const { leavers, keys, nodes, partitions } = await strand(world);
    const abandoned = { removed: leavers[0].id, nodes, partitions };
    expect(await remove(world, leavers[0], true)).toEqual({ abandoned });
    await world.scheduler.pass(LONG_MS);
    expect([keys.length > 0, await missing(world)]).toEqual([true, keys]);
    const logs = world.lines.filter((line) => line.includes(`gave up ${partitions} partitions`));
    expect(logs).toHaveLength(8 - nodes.length);
    expect(await remove(world, leavers[0], true)).toEqual({});
    // The keys come back with a node.
    leavers[0].start();
    await world.scheduler.pass(LONG_MS);
    expect(await missing(world)).toEqual([]);
  }),
);

test('force gives up nothing that a running node, or a member that is down, still has', () =>
  runCase(ring([2, 1, 2], 5), async ({ world }) => {
    await fill(world);
    const [, , running, down, other] = world.machines;
    expect(await remove(world, running, true)).toEqual({});
    await converge(world);
    for (const { thread } of [down, other]) thread.end();
    expect(await remove(world, down, true)).toEqual({});
    await world.scheduler.pass(LONG_MS);
    other.start();
    await world.scheduler.pass(LONG_MS);
    expect(await missing(world)).toEqual([]);
  }));

test.each([
  [2, 'leaving'],
  [3, 'removed'],
])('with N = %i and a replica that has lost its disk, a dead node is %s', (n, membership) =>
  runCase(ring([n, 1, n], 5), async ({ world }) => {
    await fill(world);
    const [via, , , wiped, dead] = world.machines;
    dead.thread.end();
    expect(await remove(world, dead, false)).toEqual({});
    wiped.thread.end();
    await wiped.disk.cut(0);
    wiped.start();
    await world.scheduler.pass(LONG_MS);
    expect(via.status().members.at(-1).membership).toBe(membership);
    const { abandoned } = await remove(world, dead, true);
    expect(abandoned?.nodes).toEqual(n === 2 ? [dead.name] : undefined);
    await world.scheduler.pass(LONG_MS);
    expect((await missing(world)).length > 0).toBe(n === 2);
  }),
);

test('a script can force a removal that the ring refuses', () => {
  const steps = [3, 4, 5].map((node) => ({ type: 'kill', node }));
  return runCase({ ...ring([3, 2, 2], 6), hosts: 'worker', steps }, async ({ world }) => {
    const leave = (form) => command(world, (commands) => commands.run({ leave: form }));
    expect(await leave({ node: 'F' })).toBe(false);
    expect(await leave({ node: 'F', force: 'yes' })).toBe(false);
    expect(await leave({ node: 'F', force: true })).toBe(true);
    expect(world.machines[0].host.memberNames()).toEqual([...'ABCDE']);
  });
});

test('hints that are never handed off do not block a removal', () =>
  runCase(ring([2, 1, 1], 4, { hinted_handoff: false }), async ({ world }) => {
    const [via, , , dead] = world.machines;
    dead.thread.end();
    await world.scheduler.pass(LONG_MS);
    await fill(world);
    expect(await remove(world, world.machines[2], false)).toEqual({});
    dead.start();
    await world.scheduler.pass(LONG_MS);
    expect(via.status().moving_partitions).toBe(0);
  }));

test('a tab reconnects to a server that restarts while it is leaving', () => {
  const steps = [{ type: 'addWorker' }, { type: 'wait', ms: 4_000 }];
  return runCase({ ...ring([1, 1, 1], 2), hosts: 'process', steps }, async ({ world }) => {
    // The tab's link names only the first server.
    const [first, leaver, worker] = world.machines;
    first.thread.end();
    await world.scheduler.settle(
      leaver.thread.run(() => leaver.host.operator.remove(leaver.id, true)),
    );
    await world.scheduler.pass(4_000);
    leaver.thread.end();
    leaver.start();
    await world.scheduler.pass(4_000);
    expect(worker.host.links.nodes()).toEqual([leaver.id]);
  });
});

test('a write on a removed node that cannot connect does not count for health, and arrives later', () =>
  runCase(ring([3, 1, 1], 4), async (run) => {
    const { world, oracle } = run;
    const { scheduler, config } = world;
    const [a, ...others] = world.machines;
    const [b] = others;
    for (const one of others) oracle.stop(one);
    await scheduler.settle(addItem(oracle, direct(a), 'cart', true));
    oracle.stop(a);
    for (const one of others) one.start();
    await scheduler.pass(1_000);
    await scheduler.settle(b.thread.run(() => b.host.operator.remove(a.id)));
    world.config = { ...config, r: 2 };
    a.start();
    world.config = config;
    await awaitHealth(run, b);
    expect(b.status().keys).toBe(0);
    oracle.stop(a);
    a.start();
    await scheduler.pass(500);
    await awaitHealth(run, b);
    expect(others.map((one) => one.status().keys)).toEqual([1, 1, 1]);
  }));
