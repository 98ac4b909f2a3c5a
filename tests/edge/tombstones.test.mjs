// What clients and operators see of deleted and missing keys on a ring of Node processes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Member, ringOf, SUSPECT_SOON } from './support/members.mjs';
import { ring, statusWhen, tryRing } from './support/operator.mjs';
import { folder } from './support/programs.mjs';
import { freePort } from './support/ring.mjs';

test('kept tombstones are counted apart, and are no siblings', async (t) => {
  const timers = 'reap_after_ms=1000';
  const a = new Member(t, 'A', {
    port: await freePort(),
    data: folder(t),
    flags: ['--n', '1'],
    timers,
  });
  await a.start();
  const { client } = a;
  assert.equal(a.process.out.match(/reap_after_ms is ignored/g).length, 1);

  assert.equal((await client.delete('never')).status, 204);
  assert.equal((await client.get('never')).context, null);
  for (const key of ['gone', 'again']) {
    await client.put(key, 'old');
    await client.delete(key);
  }
  await client.put('again', 'new');
  const { status, text } = await client.get('again');
  assert.deepEqual([status, text], [200, 'new']);
  const [, record] = (await ring(client, ['export'])).stdout.split('\n');
  assert.equal(JSON.parse(record).versions.length, 1);

  assert.match((await ring(client, ['status'])).stdout, /A stores 1 key, 1 deleted key and/);
  const { stdout } = await ring(client, ['health']);
  assert.match(stdout, /1 of 1 key fully replicated \(N = 1\); 1 deleted key\./);
  assert.match(stdout, /KEYS +DELETED +OUTSTANDING\nA +up +1 +1 /);
});

test('without a replica, a miss fails, but a trusting get and an import succeed', async (t) => {
  const members = await ringOf(t, [...'AB'], { flags: ['--n', '1'], timers: SUSPECT_SOON });
  const [{ client }, b] = members;
  await ring(client, ['health', '--wait', '120']);
  const keys = Array.from({ length: 20 }, (_, i) => `k${i}`);
  await b.process.stop();
  await statusWhen(client, (status) => status.members.some(({ is_up }) => !is_up));
  const failed = [];
  for (const key of keys) if ((await client.get(key)).status === 503) failed.push(key);
  assert.ok(failed.length > 0 && failed.length < keys.length, `${failed}`);
  for (const key of failed) {
    assert.equal((await client.ask('GET', `/keys/${key}?pr=0`)).status, 404);
    assert.equal((await client.delete(key)).status, 503);
  }
  const input = failed.map((key) => JSON.stringify({ key, versions: [{ value: 'v' }] })).join('\n');
  await ring(client, ['import'], { input });
  assert.equal((await client.get(failed[0])).text, 'v');
});

test('a replica that is silent until the timeout does not turn a 404 into a 504', async (t) => {
  if (process.platform === 'win32') return t.skip('Windows cannot suspend a process');
  const [{ client }, , c] = await ringOf(t, [...'ABC']);
  await ring(client, ['health', '--wait', '120']);
  c.process.child.kill('SIGSTOP');
  try {
    assert.equal((await client.ask('GET', '/keys/never?timeout_ms=700')).status, 404);
    assert.equal((await client.ask('DELETE', '/keys/never?timeout_ms=700')).status, 204);
  } finally {
    c.process.child.kill('SIGCONT');
  }
});

test('a node that is full of small keys advises more room, which ends a removal', async (t) => {
  const flags = ['--n', '1', '--store-mib', '1'];
  const [a, b] = await ringOf(t, [...'AB'], { flags });
  await ring(a.client, ['health', '--wait', '120']);
  // Each node is about two thirds full. Most of a record is its key, which a tombstone keeps.
  const line = (i) => JSON.stringify({ key: `${i}`.padEnd(900, '.'), versions: [{ value: 'v' }] });
  const input = Array.from({ length: 1_400 }, (_, i) => line(i)).join('\n');
  await ring(a.client, ['import'], { input });
  await ring(a.client, ['remove', 'B', '--no-wait']);
  await statusWhen(a.client, ({ full_nodes }) => full_nodes.includes('A'));
  const { stdout } = await tryRing(b.client, ['status']);
  assert.match(stdout, /A is full.*raise the limit.*--store-mib/);
  assert.doesNotMatch(stdout + a.process.out, /delete some keys|was removed/);

  await a.process.stop();
  await a.configure({ flags: ['--store-mib', '4'] }).start();
  await b.process.said(/it holds no data and can be stopped/, 90_000);
  assert.equal((await ring(a.client, ['keys'])).stdout.match(/^\d+\.+$/gm).length, 1_400);
});
