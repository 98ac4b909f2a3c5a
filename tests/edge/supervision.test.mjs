// A Node process under signals, without its output, and with a disk that fails it.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { Member } from './support/members.mjs';
import { baseOf, statusWhen } from './support/operator.mjs';
import { folder, until } from './support/programs.mjs';
import { freePort, SECRET } from './support/ring.mjs';

const POSIX = { skip: process.platform === 'win32' && 'Windows has no such signals' };

async function started(t, timers = '', runtime = undefined) {
  const options = { port: await freePort(), data: folder(t), flags: ['--n', '1'] };
  const member = new Member(t, 'A', { ...options, timers });
  await member.start(runtime);
  await statusWhen(member.client, ({ problem }) => !problem);
  return member;
}

const healthOf = ({ client }) =>
  fetch(`${baseOf(client)}/health`).then(
    ({ status }) => status,
    () => 'closed',
  );

/** Begins a put of two bytes, and resolves when the node has asked for its body. */
async function beginPut({ client }) {
  const headers = {
    Authorization: `Bearer ${SECRET}`,
    'Content-Length': 2,
    Expect: '100-continue',
  };
  const put = request(`${client.url}/keys/slow`, { method: 'PUT', agent: false, headers });
  await once(put, 'continue');
  put.write('a');
  return put;
}

test('SIGTERM lets an upload finish, however often it is sent', POSIX, async (t) => {
  const member = await started(t, 'drain_ms=60000');
  const put = await beginPut(member);
  member.process.child.kill('SIGTERM');
  await until(async () => (await healthOf(member)) === 'closed', 10_000, 'the port to close');
  member.process.child.kill('SIGTERM');
  const [{ statusCode }] = await once(put.end('b'), 'response');
  assert.equal(statusCode, 204);
  assert.deepEqual(await member.process.over, { code: 0, signal: null });
  await member.start();
  assert.equal((await member.client.get('slow')).text, 'ab');
});

test('an upload that never ends does not keep a node running', POSIX, async (t) => {
  const member = await started(t, 'drain_ms=50');
  (await beginPut(member)).on('error', () => {});
  assert.deepEqual(await member.process.stop(), { code: 0, signal: null });
});

test('a node outlives SIGHUP without a terminal, and the reader of its log', POSIX, async (t) => {
  const member = await started(t);
  const { child } = member.process;
  for (const output of [child.stdout, child.stderr]) output.destroy();
  child.kill('SIGHUP');
  // Each key that is refused writes a line to the log.
  for (const key of 'xyz') {
    const put = async () => (await member.client.put(key, 'v'.repeat(600_000))).status;
    assert.deepEqual([await put(), await put()], [204, 503]);
  }
  assert.equal(await healthOf(member), 200);
});

test(
  'a flush that hangs fails requests and /health, and does not block SIGTERM',
  POSIX,
  async (t) => {
    const stall = `${folder(t)}/stall`;
    const preload = `--import=${inRoot('tests/edge/support/slow-journal.mjs')}`;
    const runtime = ['env', `HOLD_FLUSH=${stall}`, process.execPath, preload];
    const member = await started(t, 'stall_ms=1000', runtime);
    writeFileSync(stall, '');
    const [put, get] = [await member.client.put('k', 'v'), await member.client.get('k')];
    assert.deepEqual([put.status, get.status, await healthOf(member)], [504, 503, 503]);
    assert.match(get.text, /the disk has not completed a write for 1 s/);
    assert.equal((await member.process.stop()).code, 1);
  },
);
