// The procedures of docs/guides/operations.md on Node processes.

import assert from 'node:assert/strict';
import { cpSync, rmSync } from 'node:fs';
import { test } from 'node:test';
import { Member, ringOf, SUSPECT_SOON } from './support/members.mjs';
import { baseOf, ring, settled, statusWhen, tryRing } from './support/operator.mjs';
import { folder } from './support/programs.mjs';
import { freePort, read } from './support/ring.mjs';

const KEYS = Array.from({ length: 20 }, (_, i) => `k${i}`);
const settle = (members) => settled(members.map(({ client }) => client));

async function filledRing(t, names, options) {
  const members = await ringOf(t, names, options);
  await settle(members);
  await putAll(members[0], 'old');
  return members;
}

async function putAll({ client }, value, { isUpdate = false } = {}) {
  for (const key of KEYS) {
    const context = isUpdate ? (await client.get(key)).context : undefined;
    assert.equal((await client.put(key, value, { context })).status, 204);
  }
}

async function assertAll({ client }, values) {
  for (const key of KEYS) {
    const found = await read(client, key);
    assert.deepEqual(found.values.sort(), values, `${key}: ${found.status} ${found.text}`);
  }
}

test('writes after the restore of a live copy survive', async (t) => {
  const all = await filledRing(t, ['A', 'B', 'C'], { flags: ['--r', '3'] });
  const [a, b] = all;
  const copy = folder(t);
  cpSync(a.data, copy, { recursive: true });
  await putAll(a, 'v2', { isUpdate: true });
  await putAll(a, 'v3', { isUpdate: true });
  for (const one of all) await one.process.stop();
  cpSync(copy, a.data, { recursive: true });
  for (const one of all) await one.start();
  for (const { client } of all) await client.whole(3);
  await putAll(a, 'new');
  await assertAll(b, ['new', 'v3']);
});

test('a restart uses the stored N, R and W, and another N is refused', async (t) => {
  const [a] = await ringOf(t, ['A'], { flags: ['--n', '5', '--r', '1', '--w', '1'] });
  const restart = async (...flags) => {
    await a.process.kill();
    await a.configure({ flags }).start();
    const { n, r, w } = await a.client.view();
    // An acknowledged write shows that the settings are on disk too.
    assert.equal((await a.client.put('k', 'v')).status, 204);
    return [n, r, w];
  };
  assert.deepEqual(await restart(), [5, 1, 1]);
  assert.deepEqual(await restart('--r', '4'), [5, 4, 1]);
  await assert.rejects(restart('--n', '3'), /"code":2.*founded with N = 5.*ring export/);
  assert.deepEqual(await restart(), [5, 4, 1]);
});

test('nodes that all move to new ports find each other without the founder', async (t) => {
  const all = await filledRing(t, ['A', 'B', 'C'], { timers: SUSPECT_SOON });
  const [a, b, c] = all;
  for (const one of all) await one.process.stop();
  await a.configure({ port: await freePort() }).start();
  for (const one of [b, c]) await one.configure({ port: await freePort(), join: a.port }).start();
  await statusWhen(b.client, ({ members }) => members[2].address.includes(`:${c.port}/`));
  await a.process.stop();
  await statusWhen(b.client, ({ members }) => !members[0].is_up && members[2].is_up);
  await assertAll(b, ['old']);
});

test('a node that was started without --join joins if it is empty, or says why not', async (t) => {
  const flags = ['--n', '1'];
  const members = await filledRing(t, ['A'], { flags });
  const founder = async (name, own) => {
    const one = new Member(t, name, {
      port: await freePort(),
      data: folder(t),
      flags: own,
    });
    await one.start();
    return one.configure({ join: members[0].port, flags });
  };
  for (const one of [await founder('D', flags), await founder('E', ['--n', '3'])]) {
    await one.process.stop();
    await one.start();
    members.push(one);
    await settle(members);
    await assertAll(one, ['old']);
  }
  const used = await founder('F', flags);
  await putAll(used, 'own');
  await used.process.stop();
  await assert.rejects(used.start(), /"code":2.*F cannot join.*ring export/);
  await used.configure({ join: undefined }).start();
  await assertAll(used, ['own']);
});

test('a founder that lost its folder never reports a stored key as missing', async (t) => {
  const [a] = await filledRing(t, ['A', 'B', 'C'], { flags: ['--r', '1'] });
  await a.process.kill();
  rmSync(a.data, { recursive: true });
  await a.start();
  assert.notEqual((await a.client.get(KEYS[0])).status, 404);
  await statusWhen(a.client, ({ problem }) => !problem);
  await assertAll(a, ['old']);
  await a.process.said(/the refill is complete/);
  assert.equal((await a.client.get('missing')).status, 404);
});

test('running and dead nodes are removed, unless the ring needs them', async (t) => {
  const [a, b, c, d] = await filledRing(t, ['A', 'B', 'C', 'D'], { timers: SUSPECT_SOON });
  const health = async ({ client }) => (await fetch(`${baseOf(client)}/health`)).status;
  assert.match((await tryRing(a.client, ['remove', 'Z'])).stderr, /no node Z; its nodes are A, B/);
  assert.match((await ring(d.client, ['remove', 'D'])).stdout, /Removed D. The ring has 3 members/);
  await d.process.said(/can be stopped/);
  await c.process.kill();
  await statusWhen(a.client, ({ members }) => !members[2].is_up);
  assert.match((await ring(a.client, ['status'])).stdout, /^B +up +\d+ +ws:.*\nC +down .*\n\n/m);
  await ring(a.client, ['remove', 'C']);
  await assertAll(b, ['old']);
  const refused = await a.client.ask('DELETE', '/members/B');
  assert.match(`${refused.status} ${refused.text}`, /^409 .*too few nodes would remain/);
  assert.deepEqual([await health(a), await health(d)], [200, 503]);
  await b.process.kill();
  await statusWhen(a.client, ({ members }) => !members[1].is_up);
  assert.equal(await health(a), 503);
  // A new connection does not make the removed node join again.
  await b.start();
  await settle([a, b]);
  const { members } = JSON.parse((await ring(a.client, ['status', '--json'])).stdout);
  assert.deepEqual(
    members.map((one) => one.membership),
    ['member', 'member', 'removed', 'removed'],
  );
});

test('the only replica of a key is removed only by force', async (t) => {
  const [a, b] = await filledRing(t, ['A', 'B'], { flags: ['--n', '1'], timers: SUSPECT_SOON });
  await b.process.kill();
  assert.match((await tryRing(a.client, ['remove', 'B'])).stderr, /no other replica/);
  const { partitions } = (await statusWhen(a.client, Boolean)).members[1];
  const gaveUp = new RegExp(`forced removal gave up ${partitions} partitions, whose .* are on B`);
  assert.match((await ring(a.client, ['remove', 'B', '--force'])).stdout, gaveUp);
  await a.process.said(gaveUp);
  assert.match((await tryRing(a.client, ['remove', 'A', '--force'])).stderr, /last member/);
});

test('a stalled removal and a stalled join name what they wait for', async (t) => {
  const [a, b, c] = await ringOf(t, ['A', 'B', 'C'], { flags: ['--n', '1'], timers: SUSPECT_SOON });
  const [port, join] = [await freePort(), await freePort()];
  const lost = new Member(t, 'L', { port, join, data: folder(t) });
  await lost.start();
  await c.process.kill();
  await ring(a.client, ['remove', 'B', '--force', '--no-wait']);
  const waiting = new RegExp(`waiting for C \\(ws://127.0.0.1:${c.port}/.*which is down`);
  await statusWhen(a.client, ({ members }) => !members[2].is_up);
  assert.match((await ring(a.client, ['status'])).stdout, waiting);
  const removal = ring(a.client, ['remove', 'B']);
  await b.process.said(waiting);
  await c.start();
  assert.match((await removal).stdout, /Removed B/);

  await lost.process.said(new RegExp(`cannot connect to 127.0.0.1:${join}`));
  const health = await (await fetch(`${baseOf(lost.client)}/health`)).json();
  assert.match(health.error, new RegExp(`waiting for 127.0.0.1:${join}`));
});

test('a node that its settings cut off says so, and the ring’s status names every setting', async (t) => {
  const flags = ['--versioning', 'last-write-wins', '--quorum', 'strict', '--read-repair', 'false'];
  const [a, , c] = await filledRing(t, ['A', 'B', 'C'], { flags });
  await c.process.stop();
  await c.configure({ flags: ['--w', '3'] }).start();
  await statusWhen(c.client, ({ conflicts }) => conflicts.length === 2);
  const health = await fetch(`${baseOf(c.client)}/health`);
  const get = await c.client.get('k0');
  assert.deepEqual([health.status, get.status], [503, 503]);
  assert.match(get.text, /cut off from its ring.*w is . on ., but . on /);
  assert.equal(health.headers.get('Keep-Alive'), 'timeout=75');
  const { stdout } = await ring(a.client, ['status']);
  assert.match(stdout, /last-write-wins. Quorum: strict. Read repair: false.\n.*3, 128 partitions/);
  assert.match(stdout, /^C +incompatible .*^C cannot connect: the settings differ: w is/ms);
  const checked = await tryRing(a.client, ['health']);
  assert.match(checked.stdout, /^C .* it cannot connect: the settings differ: w is 2 on A/m);
  assert.match(checked.stdout, /Give C and the other nodes the same release and settings/);
  assert.doesNotMatch(checked.stdout, /Restart/);
  await c.process.stop();
  await assert.rejects(
    c.configure({ flags: ['--versioning', 'dotted'] }).start(),
    /"code":2.*ring export/,
  );
});

test('a node whose lock is taken over acknowledges nothing more, and exits', async (t) => {
  const [first] = await filledRing(t, ['A'], { flags: ['--n', '1'] });
  first.process.child.kill('SIGSTOP');
  rmSync(`${first.data}/lock`);
  const second = new Member(t, 'A', { ...first.options, port: await freePort() });
  await second.start();
  const late = first.client.put('k0', 'late').catch(() => ({}));
  first.process.child.kill('SIGCONT');
  assert.notEqual((await late).status, 204);
  assert.equal((await first.process.over).code, 1);
  assert.match(first.process.out, /no longer owns/);
  await assertAll(second, ['old']);
});
