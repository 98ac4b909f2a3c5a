// `ring stress` and the settings flags, on Node processes and on workerd. The verdicts themselves
// are tested on a virtual clock, in tests/stack.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { Member, ringOf } from './support/members.mjs';
import { observe } from './support/observer.mjs';
import { baseOf, commandProgram, ring, settled, tryRing } from './support/operator.mjs';
import { folder, Program, until } from './support/programs.mjs';
import { Client, freePort, read, SECRET } from './support/ring.mjs';

async function stress(client, ...args) {
  const { code, stdout, stderr } = await tryRing(client, ['stress', '--json', ...args]);
  assert.ok(stdout, stderr);
  return { code, ...JSON.parse(stdout) };
}

const socketOf = ({ url }) => `${url.replace('http', 'ws')}/socket`;

test('a ring with siblings loses nothing, keeps its data, and is healed afterwards', async (t) => {
  const members = await ringOf(t, ['A', 'B', 'C', 'D'], { flags: ['--allow-faults'] });
  const [{ client }] = members;
  await client.put('mine', 'precious');
  const keys = async () => (await ring(client, ['keys'])).stdout;
  const before = await keys();
  const report = await stress(client, '--seconds', '6', '--faults', 'kill,partition');
  assert.deepEqual([report.code, report.lost, report.failed_but_present], [0, 0, 0]);
  assert.ok(report.acknowledged > 0 && report.failed > 0 && report.availability < 1);
  assert.deepEqual(report.client_nodes, ['A', 'B', 'C', 'D']);
  assert.ok(report.failures.some(({ reason }) => reason === 'the node was killed'));
  assert.equal(await keys(), before);

  const args = ['ring', 'stress', '--url', baseOf(client), '--faults', 'partition'];
  const env = { DYNAMO_SECRET: SECRET };
  const program = new Program(t, process.execPath, [await commandProgram(), ...args], env);
  const { observer, node } = await observe(t, socketOf(client), SECRET);
  const partition = async () => (await observer.call(node, 'report', {})).partition;
  await until(partition, 30_000, 'the partition');
  program.child.kill('SIGINT');
  assert.equal((await program.over).code, 130, program.out);
  assert.match(program.out, /No acknowledged write was lost/);
  assert.equal(await partition(), null);
  assert.equal(await keys(), before);
  assert.deepEqual((await read(client, 'mine')).values, ['precious']);
});

test('bad arguments exit with 2, and a ring that cannot be tested with 3', async (t) => {
  const [{ client }] = await ringOf(t, ['A', 'B']);
  const nobody = new Client(`http://127.0.0.1:${await freePort()}/rings/ducks`);
  for (const [to, args, code, text] of [
    [client, ['--seconds', '0'], 2, '--seconds: found 0, allowed 1 to 3600'],
    [client, ['--clients', '51'], 2, '--clients: found 51, allowed 1 to 50'],
    [client, ['--faults', 'kill,lose-disk'], 2, '--faults: found kill,lose-disk, allowed'],
    [client, ['--faults', 'kill'], 3, 'A does not accept faults: start it with --allow-faults'],
    [nobody, [], 3, 'cannot reach'],
  ]) {
    const result = await tryRing(to, ['stress', ...args]);
    assert.deepEqual([result.code, result.stderr.includes(text)], [code, true], result.stderr);
  }
});

test('nodes store their settings, and refuse a node with others by name', async (t) => {
  const flags = ['--quorum', 'strict', '--read-repair', 'blocking', '--allow-faults'];
  const members = await ringOf(t, ['A', 'B', 'C'], { flags });
  const [a, b, c] = members;
  await c.process.kill();
  assert.equal((await a.client.put('k', 'only on two')).status, 204);
  await c.configure({ flags: ['--allow-faults'] }).start();
  // B may never have suspected C, so its beliefs do not show whether their link is back.
  await until(async () => (await b.client.view()).transport.links.length === 2, 30_000, 'links');
  await settled(members.map(({ client }) => client));
  assert.equal((await b.client.ask('GET', '/keys/k?r=3')).text, 'only on two');
  assert.ok(readFileSync(`${c.data}/journal`).includes('only on two'));

  const { observer, node } = await observe(t, socketOf(c.client), SECRET);
  for (const kind of ['lose-disk', 'restart']) await observer.call(node, 'fault', { kind });
  await c.client.whole(3);

  const options = { port: await freePort(), data: folder(t), join: a.port };
  const other = new Member(t, 'N', { ...options, flags: ['--read-repair', 'blocking'] });
  await other.start();
  await other.process.said(/the settings differ: quorum is strict on A, but sloppy on N\n/);
  const wrong = new Member(t, 'M', { ...options, flags: ['--versioning', 'lww'] });
  await assert.rejects(wrong.start(), /--versioning: found lww, allowed dotted, vector-clock/);
});

test('an edge ring keeps last write wins across a restart, and loses writes', async (t) => {
  const port = await freePort();
  const start = async (...flags) => {
    const args = ['edge', '--port', `${port}`, '--data', data, '--nodes', '5', ...flags];
    const env = { DYNAMO_SECRET: SECRET };
    const edge = new Program(t, process.execPath, [inRoot('tools/run.mjs'), ...args], env);
    await edge.said(/Stop it with Ctrl\+C/, 300_000);
    return edge;
  };
  const data = folder(t);
  await assert.rejects(start('--quorum', 'all'), /--quorum: found all, allowed sloppy, strict/);
  const client = new Client(`http://127.0.0.1:${port}/nodes/A/rings/edge`);
  const first = await start('--versioning', 'last-write-wins');
  await client.found();
  await client.whole(5);
  await first.stop();
  await start();
  const report = await stress(client, '--seconds', '6', '--faults', 'partition');
  assert.equal(report.settings.versioning, 'last-write-wins');
  assert.deepEqual([report.code, report.lost > 0], [1, true]);
});
