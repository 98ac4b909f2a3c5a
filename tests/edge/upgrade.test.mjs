// Upgrades a ring of the last release by stopping it once, as docs/guides/upgrading.md describes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { startWorkerd as startReleased } from '../../www/server/cli/edge/workerd.mjs';
import { Member, ringOf } from './support/members.mjs';
import { ring, statusWhen } from './support/operator.mjs';
import { folder, sleep, until } from './support/programs.mjs';
import { releasedProgram, releasedWorker } from './support/released.mjs';
import { Client, freePort, gone, read, SECRET } from './support/ring.mjs';

const program = releasedProgram();
/** A busy machine can hold up a disk for longer than the default request timeout. */
const timers = 'request_timeout_ms=5000';
/** The nodes of the last release have no nonce. */
const untilHealthy = ({ client }) => ring(client, ['health', '--wait', '180', '--send-secret']);

/** Stops the whole ring, and starts this release on its folders. */
async function upgrade(members) {
  for (const member of members) await member.process.stop();
  for (const member of members) {
    // A new client reads the new OpenAPI description.
    member.client = undefined;
    await member.configure({ program: undefined, flags: [] }).start();
  }
}

/** Clients that create, read, update and delete keys through these members. */
class Load {
  /** The values that each key must have. */
  expected = new Map();
  failures = [];
  #turn = 0;
  #isStopped = false;

  constructor(members, prefix) {
    this.members = members;
    this.clients = [1, 2, 3].map((client) => this.#run(`${prefix}${client}`));
  }

  async #run(client) {
    for (let i = 0; !this.#isStopped; i++) {
      const key = `${client}-${i}`;
      const value = i % 4 === 0 ? null : key.padEnd(i % 10 === 1 ? 20_000 : 50, '.');
      await this.#send(204, (one) => one.put(key, 'first'));
      const { context } = await this.#send(200, (one) => one.get(key));
      await this.#send(204, (one) =>
        value ? one.put(key, value, { context }) : one.delete(key, { context }),
      );
      this.expected.set(key, value ? [value] : []);
      await sleep(50);
    }
  }

  async #send(status, request) {
    const member = this.members[this.#turn++ % this.members.length];
    const response = await request(member.client).catch(gone);
    if (response.status !== status)
      this.failures.push(`${member.name}: ${response.status} ${response.text}`);
    return response;
  }

  async more(keys) {
    const enough = this.expected.size + keys;
    await until(() => this.expected.size >= enough, 120_000, `${enough} keys`);
  }

  async stop() {
    this.#isStopped = true;
    await Promise.all(this.clients);
  }
}

test('a ring of the last release keeps its values and its deletes, and then grows', async (t) => {
  const members = await ringOf(t, ['A', 'B', 'C', 'D'], { program, timers });
  const [a, b] = members;
  const run = async (prefix) => {
    const load = new Load(members, prefix);
    await load.more(100).finally(() => load.stop());
    assert.deepEqual(load.failures, []);
    return load.expected;
  };
  const before = await run('old');
  await upgrade(members);
  await untilHealthy(a);
  members.push(new Member(t, 'E', { ...b.options, port: await freePort() }));
  await members.at(-1).start();
  await untilHealthy(members.at(-1));
  const after = await run('new');

  for (const member of members) await member.process.kill();
  for (const member of members) await member.start();
  assert.doesNotMatch((await untilHealthy(a)).stdout, /damaged/);
  for (const [key, values] of [...before, ...after]) {
    const found = await read(a.client, key);
    assert.deepEqual([found.status, found.values], [values.length > 0 ? 200 : 404, values], key);
  }
});

/**
 * Upgrades a ring of A to D while C is down, the others have hints for it, and E is joining.
 * `run(release, names)` stops whatever runs, starts these nodes, and returns their clients.
 */
async function upgradeWithHintsAndJoin(run) {
  const expected = new Map();
  const write = async (client, key, value) => {
    const { context } = expected.has(key) ? await client.get(key) : {};
    const done = value ? client.put(key, value, { context }) : client.delete(key, { context });
    assert.equal((await done).status, 204, key);
    expected.set(key, value ? [value] : []);
  };
  const backlogOf = async (clients) => {
    const hasJoiner = ({ members }) => members.some(({ name }) => name === 'E');
    const all = await Promise.all(clients.map((client) => statusWhen(client, hasJoiner)));
    return {
      hints: all.reduce((sum, { hints }) => sum + hints, 0),
      isJoining: all.every(({ moving_partitions }) => moving_partitions > 0),
    };
  };

  let clients = await run('last', 'ABCD');
  for (const client of clients) await client.whole(4);
  for (let i = 0; i < 60; i++) await write(clients[0], `k${i}`, 'first');
  await untilHealthy({ client: clients[0] });
  clients = await run('last', 'ABD');
  const suspectsOnlyC = ({ members }) => members.every((one) => one.is_up === (one.name !== 'C'));
  for (const client of clients) await statusWhen(client, suspectsOnlyC);
  // C misses updates, deletes and new keys.
  for (let i = 30; i < 90; i++) await write(clients[0], `k${i}`, i < 40 ? null : 'second');
  // The partitions that E takes from C cannot move while C is down.
  clients = await run('last', 'ABDE');
  for (const client of clients)
    await statusWhen(client, ({ waiting_for }) => waiting_for.includes('C'));
  const before = await backlogOf(clients);
  assert.ok(before.hints > 0 && before.isJoining, JSON.stringify(before));

  // Anti-entropy would make up for lost hints, so they are counted before C returns.
  assert.deepEqual(await backlogOf(await run('this', 'ABDE')), before);
  clients = await run('this', 'ABCDE');
  assert.match((await untilHealthy({ client: clients[0] })).stdout, /^5 members/m);
  assert.deepEqual(await backlogOf(clients), { hints: 0, isJoining: false });
  for (const client of clients) {
    for (const [key, values] of expected) {
      const found = await read(client, key);
      assert.deepEqual([found.status, found.values], [values.length > 0 ? 200 : 404, values], key);
    }
  }
}

test('under Node, a ring with hints and an unfinished join loses nothing', async (t) => {
  const members = await ringOf(t, [...'ABCD'], { program, timers });
  let running = [...members];
  members.push(new Member(t, 'E', { ...members[1].options, port: await freePort() }));
  await upgradeWithHintsAndJoin(async (release, names) => {
    for (const member of running) await member.process.stop();
    running = members.filter(({ name }) => names.includes(name));
    for (const member of running) {
      member.client = undefined;
      await member.configure({ program: release === 'last' ? program : undefined }).start();
    }
    return running.map(({ client }) => client);
  });
});

test('on workerd, a ring with hints and an unfinished join loses nothing', async (t) => {
  let runtime;
  t.after(() => runtime?.dispose());
  const [data, released, script] = [folder(t), releasedWorker(), await bundleWorker()];
  await upgradeWithHintsAndJoin(async (release, names) => {
    await runtime?.dispose();
    runtime = undefined;
    const NODES = [...names].join();
    const bindings = { DYNAMO_SECRET: SECRET, RING: 'edge', NODES };
    const started = await (release === 'last'
      ? startReleased({ ...released, folder: data, bindings })
      : startWorkerd({ script, folder: data, bindings }));
    runtime = started.runtime;
    return [...names].map((name) => new Client(`${started.url}/nodes/${name}/rings/edge`));
  });
});

test('a ring is upgraded during a removal, and loses nothing', async (t) => {
  const members = await ringOf(t, [...'ABCD'], { program, timers });
  const [a, b, c, d] = members;
  const keys = Array.from({ length: 100 }, (_, i) => `k${i}`);
  await untilHealthy(a);
  for (const key of keys) assert.equal((await a.client.put(key, key)).status, 204);
  // C must receive some of D's partitions, so the removal lasts until the upgrade.
  await c.process.stop();
  assert.equal((await d.client.ask('DELETE', '/members/D')).status, 202);
  await statusWhen(a.client, ({ moving_partitions }) => moving_partitions > 0);
  await upgrade(members);
  await d.process.said(/it holds no data and can be stopped/, 90_000);
  await d.process.stop();
  assert.match((await untilHealthy(b)).stdout, /^3 members/m);
  for (const key of keys) assert.deepEqual((await read(c.client, key)).values, [key], key);
});

// The wire version is the last release's. Once it rises, expect C among A's `conflicts` instead.
test('a node that is left on the last release exchanges replicas with upgraded ones', async (t) => {
  const members = await ringOf(t, [...'ABC'], { program, timers });
  const [a, b, c] = members;
  await upgrade([a, b]);
  await untilHealthy(a);
  for (const [writer, reader] of [
    [a, c],
    [c, a],
  ]) {
    const path = `/keys/${writer.name}`;
    assert.equal((await writer.client.ask('PUT', `${path}?w=3`, { body: 'v' })).status, 204);
    assert.equal((await reader.client.ask('GET', `${path}?r=3`)).text, 'v');
  }
  await upgrade([c]);
  assert.match((await untilHealthy(a)).stdout, /^3 members/m);
  for (const key of 'AC') assert.deepEqual((await read(c.client, key)).values, ['v']);
});

test('a ring with zones is upgraded while nodes join, and loses nothing', async (t) => {
  const members = await ringOf(t, [...'ABCD'], { zones: ['West', 'East'], program, timers });
  const [a, , , d] = members;
  const written = new Map();
  const write = async ({ client }, count, bytes) => {
    for (let i = 0; i < count; i++) {
      const key = `k${written.size}`;
      written.set(key, key.padEnd(bytes, '.'));
      assert.equal((await client.put(key, written.get(key))).status, 204);
    }
  };
  const join = async (name, options) => {
    const member = new Member(t, name, { ...d.options, port: await freePort(), ...options });
    members.push(member);
    await member.start();
    await statusWhen(member.client, ({ membership }) => membership === 'member');
  };
  await untilHealthy(a);
  await write(a, 300, 30_000);
  // E has no room for its share, so its join lasts until the upgrade.
  await join('E', { zone: 'East', flags: ['--store-mib', '1'] });
  await join('F', { zone: 'West' });
  await statusWhen(a.client, ({ moving_partitions }) => moving_partitions > 0);
  await upgrade(members);
  await join('G', { zone: 'West' });
  await statusWhen(a.client, ({ problem }) => problem === null);
  await write(a, 20, 50);
  assert.match((await untilHealthy(a)).stdout, /^Every key would survive/m);
  for (const [key, value] of written)
    assert.deepEqual((await read(a.client, key)).values, [value], key);
});
