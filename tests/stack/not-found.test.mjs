// A node says "not found" only when the primary replicas of the key have told it so.

import { beforeAll, expect, test } from 'vitest';
import { keyInPath } from '../../www/server/http/routes/keys';
import { direct } from './clients.mjs';
import { awaitHealth } from './health.mjs';
import { restartWith } from './old-copies.mjs';
import { converge, ring, runCase } from './run.mjs';
import { loadModule } from './world.mjs';

beforeAll(loadModule);

const KEYS = Array.from({ length: 100 }, (_, i) => `cart-${i}`);

const each = async ({ scheduler }, keys, work) =>
  (await scheduler.settle(Promise.all(keys.map(work)))).value;

async function store(world) {
  const send = direct(world.machines[0]);
  await each(world, KEYS, (key) => send({ kind: 'put', key, value: 'milk', w: 3 }));
}

/** Sends an HTTP request without a context to a node's route, and resolves to its status. */
function statusOf({ host, thread }, method, key) {
  const url = new URL(`http://swarm/rings/swarm/keys/${key}`);
  const call = { request: new Request(url, { method }), url };
  const handle = () => keyInPath[method.toLowerCase()].handle(call, { node: () => host });
  return thread.run(async () => (await handle()).status);
}

/** Stores the keys, and stops three of five nodes. Returns the keys whose replicas are all down. */
async function stopThree({ world, oracle }) {
  const [a, b, ...others] = world.machines;
  await store(world);
  for (const machine of others) oracle.stop(machine);
  const isUp = (id) => id === a.id || id === b.id;
  const suspectsAll = () => a.status().members.every(({ id, is_up }) => is_up === isUp(id));
  expect(await world.scheduler.until(suspectsAll, 30_000)).toBe(true);
  const offline = KEYS.filter((key) => !world.limits.replicasOf(a, key).some(isUp));
  expect(offline.length).toBeGreaterThan(0);
  return offline;
}

test('a delete fails if no primary replica is up, and otherwise deletes the value', () =>
  runCase(ring(5), async (run) => {
    const { world } = run;
    const [a] = world.machines;
    const offline = await stopThree(run);
    const statuses = await each(world, KEYS, (key) => statusOf(a, 'DELETE', key));
    expect(statuses).toEqual(KEYS.map((key) => (offline.includes(key) ? 503 : 204)));
    for (const machine of world.machines) machine.start();
    await converge(world);
    await awaitHealth(run, a);
    const reads = await each(world, KEYS, (key) => statusOf(a, 'GET', key));
    expect(reads).toEqual(KEYS.map((key) => (offline.includes(key) ? 200 : 404)));
  }));

test('fallback nodes alone say "not found" only to a read that trusts them', () =>
  runCase(ring(5), async (run) => {
    const { world } = run;
    const [key] = await stopThree(run);
    const read = async (options) =>
      (await world.scheduler.settle(direct(world.machines[0])({ kind: 'get', key, ...options })))
        .value;
    expect(await read({})).toMatchObject({ outcome: 'refused', reason: 'no primary' });
    expect(await read({ trustsFallbacks: true })).toMatchObject({ outcome: 'ok', values: [] });
  }));

test('two restored replicas wait for the intact one, which pauses for 0.7 s', () =>
  runCase(ring(3), async (run) => {
    const { world } = run;
    const [a, ...restored] = world.machines;
    const copies = new Map(restored.map((machine) => [machine, machine.disk.bytes]));
    await store(world);
    restartWith(run, restored, (machine) => copies.get(machine));
    const isLinked = ({ host }) => host?.links.nodes().length === 2;
    await world.scheduler.until(() => restored.every(isLinked), 2_000, 1);
    a.thread.pause();
    expect(restored.map((machine) => machine.status().keys)).toEqual([0, 0]);
    world.scheduler.clock.setTimeout(() => a.thread.resume(), 700);
    const statuses = await each(world, KEYS, (key, i) => statusOf(restored[i % 2], 'GET', key));
    expect(statuses).toEqual(KEYS.map(() => 200));
  }));

test('R primary replicas say "not found" at the timeout, if the third stays silent', () =>
  runCase(ring(3), async ({ world }) => {
    const [a, , c] = world.machines;
    c.thread.pause();
    expect(await each(world, ['absent'], (key) => statusOf(a, 'GET', key))).toEqual([404]);
    c.thread.resume();
  }));
