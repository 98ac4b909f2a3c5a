// Upgrades a ring of the last release node by node, as docs/guides/upgrading.md describes.

import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { test } from 'node:test';
import { Member, ringOf } from './support/members.mjs';
import { ring, statusWhen } from './support/operator.mjs';
import { sleep, until } from './support/programs.mjs';
import { releasedProgram } from './support/released.mjs';
import { freePort, gone, read } from './support/ring.mjs';

const program = releasedProgram();
/** A busy machine can hold up a disk for longer than the default request timeout. */
const timers = 'request_timeout_ms=5000';
const untilHealthy = ({ client }) => ring(client, ['health', '--wait', '180']);

/** Clients that create, read, update and delete keys through the members in `serving`. */
class Load {
  /** The values that each key must have. */
  expected = new Map();
  failures = [];
  #turn = 0;
  #isStopped = false;

  constructor(members) {
    this.serving = new Set(members);
    this.clients = [1, 2, 3].map((client) => this.#run(client));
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
    const member = [...this.serving][this.#turn++ % this.serving.size];
    member.requests = (member.requests ?? 0) + 1;
    const response = await request(member.client).catch(gone);
    member.requests -= 1;
    if (response.status !== status)
      this.failures.push(`${member.name}: ${response.status} ${response.text}`);
    return response;
  }

  /** Takes a member out of service, as a load balancer would. */
  async withdraw(member) {
    this.serving.delete(member);
    await until(() => !member.requests, 60_000, `the requests at ${member.name}`);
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

test('a ring of the last release is upgraded under load, without a failed request', async (t) => {
  const members = await ringOf(t, ['A', 'B', 'C', 'D'], { program, timers });
  const [a, b, , d] = members;
  const load = new Load(members);
  t.after(() => load.stop());
  await load.more(50);
  for (const member of [...members]) {
    await load.withdraw(member);
    assert.equal((await member.process.stop()).code, 0);
    await load.more(30);
    // A new client reads the new OpenAPI description.
    member.client = undefined;
    await member.configure({ program: undefined }).start();
    // D runs the old release until the last turn, so both releases check a mixed ring.
    for (const asked of [member, d]) await untilHealthy(asked);
    load.serving.add(member);
    await load.more(30);
    if (member !== b) continue;
    members.push(new Member(t, 'E', { ...b.options, port: await freePort(), join: d.port }));
    await members.at(-1).start();
    await untilHealthy(members.at(-1));
  }
  await load.stop();
  assert.deepEqual(load.failures, []);

  for (const member of members) await member.process.kill();
  for (const member of members) await member.start();
  assert.doesNotMatch((await untilHealthy(a)).stdout, /damaged/);
  for (const [key, values] of load.expected) {
    const found = await read(a.client, key);
    assert.deepEqual([found.status, found.values], [values.length > 0 ? 200 : 404, values], key);
  }
  t.diagnostic(`${3 * load.expected.size} requests`);
});

test('a ring is upgraded during a removal, and loses nothing', async (t) => {
  const members = await ringOf(t, [...'ABCD'], { program, timers });
  const [a, b, c, d] = members;
  const keys = Array.from({ length: 100 }, (_, i) => `k${i}`);
  await untilHealthy(a);
  for (const key of keys) assert.equal((await a.client.put(key, key)).status, 204);
  const startUpgraded = async (member) => {
    member.client = undefined;
    await member.configure({ program: undefined }).start();
  };
  // C must receive some of D's partitions, so the removal lasts until C's turn.
  await c.process.stop();
  assert.equal((await d.client.ask('DELETE', '/members/D')).status, 202);
  for (const member of [a, d]) {
    await statusWhen(member.client, ({ moving_partitions }) => moving_partitions > 0);
    await member.process.stop();
    await startUpgraded(member);
  }
  await startUpgraded(c);
  // B still runs the old release.
  await d.process.said(/it holds no data and can be stopped/, 90_000);
  await d.process.stop();
  await untilHealthy(b);
  await b.process.stop();
  await startUpgraded(b);
  assert.match((await untilHealthy(b)).stdout, /^3 members/m);
  for (const key of keys) assert.deepEqual((await read(c.client, key)).values, [key], key);
});

test('a node of 0.8.0 cannot enter a ring with zones, nor let one in', async (t) => {
  const program = releasedProgram('31ccc51a');
  const [a, b, c] = await ringOf(t, ['A', 'B', 'C'], { zones: ['West', 'Central', 'East'] });
  const stranger = new Member(t, 'D', { ...b.options, port: await freePort(), zone: '', program });
  await stranger.start();
  await stranger.process.said(/the ring has zones, but D has none/);

  await c.process.stop();
  const journal = readFileSync(`${c.data}/journal`);
  await assert.rejects(c.configure({ program, zone: '' }).start(), /this build cannot read/);
  assert.deepEqual(readFileSync(`${c.data}/journal`), journal);
  rmSync(c.data, { recursive: true });
  await c.start();
  await c.process.said(/the ring has zones, but C has none/);
  await c.process.stop();
  c.client = undefined;
  await c.configure({ program: undefined }).start();
  assert.match((await untilHealthy(a)).stdout, /^3 members.*^C +East +up /ms);

  const [old] = await ringOf(t, ['A'], { program, flags: ['--n', '1'] });
  const zoned = new Member(t, 'B', { ...old.options, program: undefined, port: await freePort() });
  await zoned.configure({ join: old.port, zone: 'West' }).start();
  await zoned.process.said(/Zones need release 0\.9\.0/);
});

test('a ring with zones is upgraded while nodes join, and loses nothing', async (t) => {
  const members = await ringOf(t, [...'ABCD'], { zones: ['West', 'East'], program, timers });
  const [a, b, c, d] = members;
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
    return member;
  };
  const upgrade = async (member) => {
    await statusWhen(member.client, ({ moving_partitions }) => moving_partitions > 0);
    await member.process.stop();
    member.client = undefined;
    await member.configure({ program: undefined, flags: [] }).start();
    await statusWhen(member.client, ({ problem }) => problem === null);
    await write(member, 20, 50);
  };
  await untilHealthy(a);
  await write(a, 300, 30_000);
  // E has no room for its share, so its join lasts until its own turn.
  const e = await join('E', { zone: 'East', flags: ['--store-mib', '1'] });
  for (const member of [a, b]) await upgrade(member);
  // Half of the givers now pair the replicas by zone, and half by their order.
  const [f] = await Promise.all([
    join('F', { zone: 'West' }),
    join('G', { zone: 'West', program: undefined }),
  ]);
  for (const member of [c, d, f, e]) await upgrade(member);
  assert.match((await untilHealthy(a)).stdout, /^Every key would survive/m);
  for (const [key, value] of written)
    assert.deepEqual((await read(a.client, key)).values, [value], key);
});
