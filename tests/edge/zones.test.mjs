// Zones on Node processes and on workerd: the flags, the commands, and the loss of a whole zone.

import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { test } from 'node:test';
import { Member, ringOf, SUSPECT_SOON } from './support/members.mjs';
import { observe } from './support/observer.mjs';
import { ring, statusWhen, storedKeys, tryRing } from './support/operator.mjs';
import { folder, Program } from './support/programs.mjs';
import { Client, freePort, read, SECRET } from './support/ring.mjs';

const ZONES = ['West', 'Central', 'East'];
const KEYS = Array.from({ length: 60 }, (_, i) => `k${i}`);
const WAIT = ['health', '--wait', '120'];
const SURVIVES = /^Every key would survive the loss of any one zone, with at least 2 replicas\.$/m;
/** A busy machine can hold up a disk for longer than the default request timeout. */
const TIMERS = `${SUSPECT_SOON},request_timeout_ms=5000`;

/** Reads every key, expects the value `before`, and writes `after`. */
async function update(client, before, after) {
  const one = async (key) => {
    const { values, context, text } = await read(client, key);
    assert.deepEqual(values, before ? [before] : [], text);
    const put = await client.put(key, after, { context });
    assert.equal(put.status, 204, put.text);
  };
  await Promise.all(KEYS.map(one));
}

const layoutOf = ({ zones }) => zones.map(({ name, members }) => `${name}: ${members}`);

test('Node processes lose a zone with its disks, and refuse a zone that does not fit', async (t) => {
  const all = await ringOf(t, [...'ABCDEF'], { zones: ZONES, timers: TIMERS });
  const [a, b, , d] = all;
  await update(b.client, null, 'one');
  assert.match((await ring(b.client, WAIT)).stdout, SURVIVES);

  for (const { process, data } of [a, d]) {
    await process.kill();
    rmSync(data, { recursive: true });
  }
  await update(b.client, 'one', 'two');
  const degraded = await tryRing(b.client, ['health']);
  assert.equal(degraded.code, 1);
  assert.match(degraded.stdout, /until the ring is healthy, the loss of a zone can lose writes/);
  await a.configure({ zone: undefined, join: b.port }).start();
  await d.configure({ zone: 'East', join: b.port }).start();
  await d.process.said(/"East" is ignored, because the ring has D in "West".*ring remove D/);
  const health = JSON.parse((await ring(a.client, [...WAIT, '--json'])).stdout);
  assert.deepEqual(layoutOf(health), ['Central: B,E', 'East: C,F', 'West: A,D']);
  assert.deepEqual(health.zone_loss.misplaced, [{ name: 'D', zone: 'West', started_in: 'East' }]);
  assert.equal(await storedKeys([a.client, d.client]), health.keys.replicated);
  await update(a.client, 'two', 'three');
  assert.doesNotMatch(a.process.out, /zone/);

  const g = new Member(t, 'G', { ...b.options, port: await freePort() });
  for (const [zone, advice] of [
    [undefined, /the ring has zones \(Central, East, West\), but G has none\. Start G with --zone/],
    ['west', /Start G with "West"/],
  ]) {
    await g.configure({ zone }).start();
    await g.process.said(advice);
    await g.process.stop();
  }
  await ring(b.client, ['remove', 'F']);
  const { stdout } = await ring(b.client, ['status']);
  assert.match(stdout, /^Zones: Central \(2 nodes\), East \(1 node\), West \(2 nodes\)\.$/m);
  assert.match(stdout, /^C +East +up +128 /m);
  for (const text of [stdout, (await ring(b.client, WAIT)).stdout]) {
    assert.match(text, /^Warning: East has only 1 node, .* 128 partitions, against 64 in Central/m);
  }
});

test('a founder that has lost its disk forms no second ring with its neighbour', async (t) => {
  const flags = ['--n', '2', '--r', '1', '--w', '2'];
  const [a, b, c] = await ringOf(t, [...'ABC'], { zones: ['West', 'East'], flags, timers: TIMERS });
  await ring(b.client, WAIT);
  await update(b.client, null, 'one');
  for (const { process } of [a, b, c]) await process.kill();
  for (const member of [a, c]) {
    rmSync(member.data, { recursive: true });
    await member.start();
  }
  await c.process.said(/No node that it reaches has a ring.*ring init/, 60_000);
  assert.equal((await c.client.get(KEYS[0])).status, 503);
  await b.start();
  await ring(c.client, WAIT);
  await update(c.client, 'one', 'two');
});

test('a ring in one zone is healthy, but would not survive the loss of it', async (t) => {
  const [a] = await ringOf(t, ['A'], { zones: ['West'], flags: ['--n', '1'] });
  assert.match((await ring(a.client, WAIT)).stdout, /West holds all replicas of 128 partitions/);
});

test('Durable Objects lose a zone with its disks, and their folder keeps the zones', async (t) => {
  const [data, port] = [`${folder(t)}/data`, await freePort()];
  const run = (...flags) => {
    const args = ['tools/run.mjs', 'edge', '--port', `${port}`, '--data', data, ...flags];
    return new Program(t, process.execPath, args, { DYNAMO_SECRET: SECRET });
  };
  const at = (name) => new Client(`http://127.0.0.1:${port}/nodes/${name}/rings/edge`);
  const any = new Client(`http://127.0.0.1:${port}/rings/edge`);
  const first = run('--zones', ZONES.join());
  await first.said(/Its zones are West \(A, D\), Central \(B, E\), East \(C, F\)\./, 240_000);
  await any.found();
  await ring(any, WAIT);
  await update(at('B'), null, 'one');
  assert.match((await ring(any, WAIT)).stdout, SURVIVES);

  const socketOf = (name) => `${at(name).url.replace('http', 'ws')}/socket`;
  const west = await Promise.all(['A', 'D'].map((name) => observe(t, socketOf(name), SECRET)));
  const inject = (fault) =>
    Promise.all(west.map(({ observer, node }) => observer.call(node, 'fault', fault)));
  await inject({ kind: 'lose-disk', forMs: 120_000 });
  await update(at('B'), 'one', 'two');
  await inject({ kind: 'restart' });
  await ring(any, WAIT);
  assert.equal(await storedKeys([at('A'), at('D')]), KEYS.length);
  await first.stop();

  const conflicting = run('--zones', 'West,East');
  assert.equal((await conflicting.over).code, 2);
  assert.match(conflicting.out, /keeps its zones, West,Central,East/);
  rmSync(`${data}/objects`, { recursive: true });
  await run('--nodes', '7').said(/Try:/, 240_000);
  await any.found();
  const status = await statusWhen(any, ({ members }) => members.length === 7);
  assert.deepEqual(layoutOf(status), ['Central: B,E', 'East: C,F', 'West: A,D,G']);
});
