// `ring health` on Node processes, in the procedures of docs/guides/operations.md that wait with
// it.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { ringOf, SUSPECT_SOON } from './support/members.mjs';
import { ring, storedKeys, tryRing } from './support/operator.mjs';
import { Client, gone } from './support/ring.mjs';

const KEYS = Array.from({ length: 150 }, (_, i) => `k${i}`);
const WAIT = ['health', '--wait', '120'];
/** A busy machine can hold up a disk for longer than the default request timeout. */
const TIMERS = `${SUSPECT_SOON},request_timeout_ms=5000`;

test('five nodes are replaced and restarted in turn, without a failed request', async (t) => {
  const all = await ringOf(t, ['A', 'B', 'C', 'D', 'E'], { timers: TIMERS });
  const [a, , c] = all;
  const puts = await Promise.all(KEYS.map((key) => a.client.put(key, 'v')));
  for (const { status, text } of puts) assert.equal(status, 204, text);
  const before = JSON.parse((await ring(a.client, [...WAIT, '--json'])).stdout);
  const replicas = await storedKeys(all.map(({ client }) => client));
  assert.equal(replicas, 3 * before.keys.replicated);
  assert.ok(before.keys.replicated >= KEYS.length);

  await c.process.kill();
  const down = await tryRing(a.client, ['health']);
  assert.equal(down.code, 1);
  assert.match(down.stdout, /^C +(down|unknown) /m);
  rmSync(c.data, { recursive: true });
  // The command begins before the node that it asks is listening.
  const waiting = ring(c.client, WAIT);
  await c.start();
  const { stdout } = await waiting;
  assert.equal(await storedKeys(all.map(({ client }) => client)), replicas);
  assert.match(stdout, /^Ring ducks is healthy\.\n5 members; (\d+) of \1 keys/);

  const failures = [];
  for (const node of all) {
    const others = all.filter((other) => other !== node);
    let isRestarting = true;
    const load = others.map(async ({ client }, own) => {
      for (let i = own; isRestarting; i += others.length) {
        const key = KEYS[i % KEYS.length];
        const read = await client.get(key).catch(gone);
        const put = await client.put(key, `${i}`, { context: read.context }).catch(gone);
        if (![200, 300].includes(read.status)) failures.push(`get ${key}: ${read.text}`);
        if (put.status !== 204) failures.push(`put ${key}: ${put.text}`);
      }
    });
    await node.process.stop();
    await node.configure({ join: others[0].port }).start();
    await ring(node.client, WAIT).finally(() => (isRestarting = false));
    await Promise.all(load);
  }
  assert.deepEqual(failures, []);
});

test('the exit status tells an unhealthy ring from a wrong argument', async (t) => {
  const [a] = await ringOf(t, ['A'], { flags: ['--r', '1', '--w', '1'] });
  const few = await tryRing(a.client, ['health', '--wait', '1']);
  assert.equal(few.code, 1);
  assert.match(few.stdout, /is degraded.*Add 2 nodes/s);
  for (const args of [['--wait', 'soon'], ['--wait', '0'], ['now']]) {
    assert.equal((await tryRing(a.client, ['health', ...args])).code, 2, args.join());
  }
  assert.equal((await new Client(a.client.url, null).ask('GET', '/health')).status, 401);
  assert.equal((await a.client.ask('GET', '/health')).status, 200);
  // Waiting would not correct the name.
  const other = await tryRing(a.client, [...WAIT, '--ring', 'geese']);
  assert.deepEqual([other.code, /ring: found geese/.test(other.stderr)], [2, true]);

  a.process.child.kill('SIGSTOP');
  const paused = await tryRing(a.client, ['health', '--wait', '0.5', '--json']);
  a.process.child.kill('SIGCONT');
  assert.deepEqual([paused.code, JSON.parse(paused.stdout).status], [1, 'unknown']);
});

test('the status of a proxy is named', async (t) => {
  const proxy = createServer((_, response) => response.writeHead(502).end('Bad Gateway'));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  t.after(() => proxy.close());
  const { code, stdout } = await tryRing(new Client(`127.0.0.1:${proxy.address().port}`), [
    'health',
  ]);
  assert.equal(code, 1);
  assert.match(stdout, /status 502 .* check the node behind it/);
});
