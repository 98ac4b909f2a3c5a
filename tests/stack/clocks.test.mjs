// What HTTP clients get from several nodes: the names in vector clocks, and contexts.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { keyInPath } from '../../www/server/http/routes/keys';
import { converge, ring, runCase } from './run.mjs';
import { loadModule } from './world.mjs';

beforeAll(loadModule);

/** Sends a request for the key `both` to a node's route. */
async function ask({ host, thread, world }, method, query, init = {}) {
  const url = new URL(`http://swarm/rings/swarm/keys/both?${query}`);
  const call = { request: new Request(url, { method, ...init }), url };
  const handle = async () => {
    const response = await keyInPath[method.toLowerCase()].handle(call, { node: () => host });
    return { status: response.status, headers: response.headers, text: await response.text() };
  };
  const { value, error } = await world.scheduler.settle(thread.run(handle));
  return value ?? { status: error.status, text: error.message };
}

async function restart(machine, { losesDisk = false } = {}) {
  machine.thread.end();
  if (losesDisk) machine.disk.replace(Buffer.alloc(0));
  await machine.world.scheduler.pass(1_000);
  machine.start();
  await converge(machine.world);
}

test('every node gives a version the same clock, and each start of a node has its own name', () =>
  runCase(ring(3), async ({ world }) => {
    const [a, b, c] = world.machines;
    const put = async (body, headers) =>
      expect((await ask(b, 'PUT', 'w=3', { body, headers })).status).toBe(204);
    const clocksAt = async (machine) => {
      const headers = { Accept: 'application/json' };
      const versions = JSON.parse((await ask(machine, 'GET', 'r=3', { headers })).text);
      return Object.fromEntries(versions.map((one) => [atob(one.value_base64), one.clock]));
    };
    await put('first');
    await restart(b);
    await put('second');
    const earlier = await clocksAt(a);
    // C now meets B's actors all at once, and B has forgotten that it has had any.
    await restart(c, { losesDisk: true });
    await restart(b, { losesDisk: true });
    await put('third');

    const clocks = await clocksAt(a);
    expect(clocks).toMatchObject(earlier);
    const names = Object.values(clocks).flatMap(Object.keys);
    expect(new Set(names).size).toBe(3);
    for (const name of names) expect(name).toMatch(RegExp(`^${b.name}~[\\da-f]{8}$`));
    for (const machine of [b, c]) expect(await clocksAt(machine)).toEqual(clocks);
    const { text } = await ask(c, 'GET', 'r=3');
    for (const clock of Object.values(clocks))
      expect(text).toContain(`X-Dynamo-Clock: ${JSON.stringify(clock)}`);
  }));

test('a context works on every node of its ring, and one of another ring gets 400', () =>
  runCase(ring(3), async ({ world }) => {
    const [a, b, c] = world.machines;
    const samples = JSON.parse(readFileSync(new URL('../fixtures/contexts.json', import.meta.url)));
    const withContext = (context) => ({ headers: { 'X-Dynamo-Context': context } });
    const { headers } = await ask(a, 'PUT', 'w=3', { body: 'milk' });
    for (const method of ['PUT', 'DELETE']) {
      expect(await ask(b, method, 'w=3', withContext(samples[4]))).toMatchObject({
        status: 400,
        text: expect.stringContaining('a different ring'),
      });
    }
    expect(await ask(c, 'GET', 'r=3')).toMatchObject({ status: 200, text: 'milk' });
    await restart(b);
    const own = withContext(headers.get('X-Dynamo-Context'));
    expect((await ask(b, 'DELETE', 'w=3', own)).status).toBe(204);
    expect((await ask(c, 'GET', 'r=3')).status).toBe(404);
  }));
