// A ring is founded once: by a node that generates the secret, or by `ring init`.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { zstdCompressSync } from 'node:zlib';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { denoProgram } from './support/deno.mjs';
import { Member, nodeProgram } from './support/members.mjs';
import { observe } from './support/observer.mjs';
import { baseOf, commandProgram, ring, statusWhen, tryRing } from './support/operator.mjs';
import { folder, Program } from './support/programs.mjs';
import { Client, freePort, SECRET } from './support/ring.mjs';

const ADVICE = /If this is a new ring, run `ring init` once.*start its surviving nodes instead/;

/** Asserts that a node serves nothing, and that each way of asking it gives the advice. */
async function assertWaits(client) {
  await statusWhen(client, ({ problem }) => ADVICE.test(problem));
  const health = await fetch(`${baseOf(client)}/health`);
  const responses = [
    { status: health.status, text: await health.text() },
    await client.get('k'),
    await client.put('k', 'new'),
    await client.delete('k'),
    await client.ask('GET', '/export'),
    await client.ask('DELETE', '/members/A'),
  ];
  for (const { status, text } of responses) {
    assert.equal(status, 503, text);
    assert.match(text, ADVICE);
  }
  const { code, stdout } = await tryRing(client, ['health']);
  assert.equal(code, 1);
  assert.match(stdout, ADVICE);
  assert.match((await ring(client, ['status'])).stdout, /^\w cannot serve: .*`ring init`/);
}

test('processes wait for `ring init`, and after a loss of folders for a member', async (t) => {
  const options = { data: folder(t), waits: true };
  const a = new Member(t, 'A', { ...options, port: await freePort() });
  const b = new Member(t, 'B', { ...options, port: await freePort(), join: a.port });
  const c = new Member(t, 'C', { ...options, port: await freePort(), join: a.port });
  await Promise.all([a.start(), b.start(), c.start()]);
  await a.process.said(/ring init.*surviving nodes instead.*\n.* init --url \S+ --secret-file /);
  await assertWaits(a.client);
  await assertWaits(b.client);
  const refused = await tryRing(b.client, ['init']);
  assert.match(`${refused.code} ${refused.stderr}`, /^1 .*was started with --join/);

  // The command waits for a node that is starting, here after a crash.
  await a.process.kill();
  const [founded] = await Promise.all([ring(a.client, ['init']), a.start()]);
  assert.equal(founded.stdout, 'Founded the ring ducks.\n');
  await a.client.whole(3);
  assert.equal((await a.client.ask('PUT', '/keys/k?w=3', { body: 'old' })).status, 204);
  assert.match((await ring(a.client, ['init'])).stdout, /exists already. Nothing has changed/);

  for (const { process } of [a, b, c]) await process.stop();
  for (const { data } of [a, b]) rmSync(data, { recursive: true });
  await Promise.all([a.start(), b.start()]);
  await assertWaits(a.client);
  await c.start();
  await ring(a.client, ['health', '--wait', '60']);
  assert.equal((await a.client.get('k')).text, 'old');
});

test('the commands run under Deno, where a waiting node keeps its secret', async (t) => {
  const a = new Member(t, 'A', { port: await freePort(), data: folder(t), flags: ['--n', '1'] });
  const program = await commandProgram();
  const deno = (DYNAMO_SECRET, ...args) =>
    new Program(t, denoProgram(), ['run', '--allow-all', program, ...args], { DYNAMO_SECRET });
  const first = deno(SECRET, 'node', ...a.args);
  await first.said(/waits for its ring/);
  await first.stop();
  await deno(undefined, 'node', ...a.args).said(/waits for its ring/);
  await a.client.found();
  assert.equal((await a.client.put('k', 'v')).status, 204);

  // Deno would drop the second frame.
  const file = `${folder(t)}/two-frames.zst`;
  const frame = (key) => zstdCompressSync(`{"key":"${key}","versions":[{"value":"v"}]}\n`);
  writeFileSync(file, Buffer.concat([frame('one'), frame('two')]));
  const imported = deno(SECRET, 'ring', 'import', file, '--url', baseOf(a.client));
  assert.equal((await imported.over).code, 2);
  assert.match(imported.out, /pipe the output of "zstd -dc FILE"/);
});

test('a node founds a ring with the secret that it generates, and only at that start', async (t) => {
  const a = new Member(t, 'A', { port: await freePort(), data: folder(t), flags: ['--n', '1'] });
  const args = [await nodeProgram(), ...a.args];
  const start = () => new Program(t, process.execPath, args, { DYNAMO_SECRET: undefined });
  const first = start();
  await first.said(/is in the ring/);
  const client = new Client(a.client.url, readFileSync(`${a.data}/secret`, 'utf8').trim());
  assert.equal((await client.put('k', 'v')).status, 204);
  await first.kill();
  rmSync(`${a.data}/journal`);
  await start().said(/waits for its ring/);
  assert.equal((await client.get('k')).status, 503);
});

/** Starts the objects A and B on this port, with the storage in `data`. */
async function deploy(t, port, data) {
  const ADDRESS = `http://127.0.0.1:${port}`;
  const names = { RING: 'edge', NODES: 'A,B', ADDRESS };
  const bindings = { DYNAMO_SECRET: SECRET, ALLOW_FAULTS: 'true', ...names };
  const { runtime } = await startWorkerd({
    script: await bundleWorker(),
    port,
    folder: data,
    bindings,
  });
  t.after(() => runtime.dispose());
  const at = (name) => new Client(`${ADDRESS}/nodes/${name}/rings/edge`);
  return { runtime, at, any: new Client(`${ADDRESS}/rings/edge`) };
}

test('objects wait for `ring init`, and after a loss of storage for a member', async (t) => {
  const port = await freePort();
  const { runtime, at, any } = await deploy(t, port, folder(t));
  await assertWaits(any);
  await at('B').found();
  const { members } = await statusWhen(at('A'), Boolean);
  assert.deepEqual(
    members.map(({ name }) => name),
    ['A', 'B'],
  );
  const options = { ring: 'edge', port: await freePort(), data: folder(t), join: port };
  const member = new Member(t, 'N', options);
  await member.start();
  await at('B').whole(3);
  assert.equal((await any.ask('PUT', '/keys/k?w=3', { body: 'old' })).status, 204);
  await member.process.stop();
  await runtime.dispose();

  await deploy(t, port, folder(t));
  await assertWaits(any);
  await member.start();
  await ring(any, ['health', '--wait', '60']);
  assert.equal((await any.get('k')).text, 'old');
  assert.equal((await any.get('missing')).status, 404);
});

async function inject(t, client, kind) {
  const { observer, node } = await observe(t, `${client.url.replace('http', 'ws')}/socket`, SECRET);
  await observer.call(node, 'fault', { kind });
  observer.close();
}

test('objects whose disks were all erased found their ring again, even after a restart', async (t) => {
  const [port, data] = [await freePort(), folder(t)];
  const { runtime, at, any } = await deploy(t, port, data);
  await any.found();
  await at('B').whole(2);
  for (const name of 'AB') await inject(t, at(name), 'lose-disk');
  await runtime.dispose();
  await deploy(t, port, data);
  for (const name of 'AB') await inject(t, at(name), 'restart');
  await at('A').whole(2);
});

test('the sample of erased objects, as 0.15.0 stores them, founds its ring again', async (t) => {
  const data = folder(t);
  execFileSync('tar', ['-xzf', inRoot('tests/fixtures/erased-objects.tar.gz'), '-C', data]);
  const { at } = await deploy(t, await freePort(), data);
  for (const name of 'AB') await inject(t, at(name), 'restart');
  await at('A').whole(2);
});
