// A ring of Durable Objects on workerd, the real runtime.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { before, test } from 'node:test';
import { bundleNode, bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { observe } from './support/observer.mjs';
import { ring as command, storedKeys, tryRing } from './support/operator.mjs';
import { folder, linkIn, Program, until } from './support/programs.mjs';
import { Client, freePort, SECRET } from './support/ring.mjs';
import { underStress } from './support/stress.mjs';

const NODES = ['A', 'B', 'C'];
const at = (url, name) => new Client(`${url}/nodes/${name}/rings/edge`);
let programs;

before(async () => {
  const node = await bundleNode();
  const worker = await bundleWorker();
  programs = {
    node,
    worker,
    abort: await bundleWorker('tests/edge/support/abort-worker.ts', 'abort'),
  };
});

async function ring(t, { script = programs.worker, more = {} } = {}) {
  const bindings = {
    DYNAMO_SECRET: SECRET,
    RING: 'edge',
    NODES: NODES.join(','),
    ...more,
  };
  const { runtime, url } = await startWorkerd({ script, folder: folder(t), bindings });
  t.after(() => runtime.dispose());
  const names = bindings.NODES.split(',');
  const clients = names.map((name) => at(url, name));
  await clients[0].found();
  for (const client of clients) await client.whole(names.length);
  return { url, clients };
}

test('three objects are one ring: puts and gets through each, and through any', async (t) => {
  const { url, clients } = await ring(t);
  for (const [index, client] of clients.entries()) {
    const put = await client.put(`key ${index}`, `value ${index}`);
    assert.equal(put.status, 204, put.text);
    for (const other of clients) {
      const got = await other.get(`key ${index}`);
      assert.deepEqual([got.status, got.text], [200, `value ${index}`]);
    }
  }
  const any = new Client(`${url}/rings/edge`);
  assert.equal((await any.get('key 0')).text, 'value 0');
  assert.equal((await at(url, 'D').get('key 0')).status, 404);
  const { context } = await any.get('key 1');
  await clients[0].put('key 1', 'this', { context });
  await clients[1].put('key 1', 'that', { context });
  assert.equal((await clients[2].get('key 1')).status, 300);
});

test('one object is aborted with puts under way, the others serve, nothing is lost', async (t) => {
  const { url, clients } = await ring(t, { script: programs.abort });
  await underStress(clients[0], async (more) => {
    for (let round = 0; round < 3; round++) {
      await more(40);
      const puts = Array.from({ length: 10 }, (_, i) => clients[1].put(`cut ${round} ${i}`, 'x'));
      const ended = await at(url, 'B').ask('POST', '/abort');
      assert.equal(ended.status, 504, 'the object ended before it answered');
      for (const { status } of await Promise.all(puts)) assert.ok([204, 503, 504].includes(status));
      assert.equal((await clients[0].put(`meanwhile ${round}`, 'x')).status, 204);
    }
  });
});

test('an object whose storage fails begins anew, and what was acknowledged is there', async (t) => {
  const { url, clients } = await ring(t, { script: programs.abort });
  const before = (await clients[1].view()).awake.since_ms;
  await underStress(clients[1], async (more) => {
    await more(60);
    const told = await fetch(`${url}/nodes/B/rings/edge/fail`, { method: 'POST' });
    // A write of the load can end the object before this response has left it.
    assert.ok([204, 504].includes(told.status), `${told.status}`);
    await more(60);
  });
  assert.ok((await clients[1].view()).awake.since_ms > before, 'it is another object');
});

test('an object’s journal is written anew when it has grown, and outlives it', async (t) => {
  const more = { NODES: 'A', CONFIG: '{"n":1,"r":1,"w":1}' };
  const { clients } = await ring(t, { script: programs.abort, more });
  const [a] = clients;
  const value = (i) => `${i} `.padEnd(400_000, 'x');
  let context = null;
  for (let i = 0; i < 15; i++) {
    const put = await a.put('k', value(i), { context });
    assert.equal(put.status, 204, put.text);
    context = put.context;
  }
  assert.equal((await a.ask('POST', '/abort')).status, 504);
  assert.equal((await a.get('k')).text, value(14));
});

test('the runtime is killed under load, and starts again with all it acknowledged', async (t) => {
  const data = folder(t);
  const port = await freePort();
  const args = [
    inRoot('tools/run.mjs'),
    'edge',
    '--nodes',
    '3',
    '--port',
    String(port),
    '--data',
    data,
  ];
  const url = `http://127.0.0.1:${port}`;
  const begin = async () => {
    const runtime = new Program(t, process.execPath, args);
    await runtime.said(/Stop it with Ctrl\+C/, 120_000);
    return runtime;
  };
  const first = await begin();
  const secret = readFileSync(`${data}/secret`, 'utf8').trim();
  assert.ok(!first.out.includes(secret), 'the secret was printed into a pipe');
  assert.ok(linkIn(first.out).startsWith(`${url}/?live#ring=edge.${secret}&via=`));
  const clients = NODES.map((name) => new Client(`${url}/nodes/${name}/rings/edge`, secret));
  for (const client of clients) await client.whole(3);
  let second;
  await underStress(clients[0], async (more) => {
    await more(150);
    await first.kill();
    second = await begin();
  });
  for (const line of second.out.match(/curl .*/g)) {
    const curl = new Program(t, 'sh', ['-c', `${line} -s -w '%{http_code}'`]);
    await curl.over;
    assert.match(curl.out, /20[04]$/, line);
  }
  const inject = async (name, kind) => {
    const socket = `ws://127.0.0.1:${port}/nodes/${name}/rings/edge/socket`;
    const { observer, node } = await observe(t, socket, secret);
    await observer.call(node, 'fault', { kind });
  };
  await inject('C', 'kill');
  assert.deepEqual(await second.stop(), { code: 0, signal: null });

  // A node that is still killed does not keep the others from starting.
  const third = await begin();
  assert.deepEqual(third.out.match(/Node . is down: [^,]+/g), [
    'Node C is down: the node was killed',
  ]);
  assert.equal((await clients[0].get('greeting')).text, 'hello');

  // Nor does it keep them from founding the ring again, if it has lost its disk like them.
  for (const name of NODES) await inject(name, 'lose-disk');
  for (const name of 'AB') await inject(name, 'restart');
  await third.stop();
  await begin();
  await inject('C', 'restart');
  for (const client of clients) await client.whole(3);
});

test('a Node process joins a ring of objects, and each serves what the other got', async (t) => {
  const { url, clients } = await ring(t);
  const port = await freePort();
  const flags = ['--ring', 'edge', '--name', 'N', '--listen', `127.0.0.1:${port}`];
  const join = ['--join', url.replace('http://', ''), '--data', folder(t)];
  const args = [programs.node, ...flags, ...join];
  const program = new Program(t, process.execPath, args, { DYNAMO_SECRET: SECRET });
  await program.said(/Node N at/);
  const guest = new Client(`http://127.0.0.1:${port}/rings/edge`);
  await guest.whole(4);
  for (const client of clients) await client.whole(4);
  assert.equal((await guest.put('from outside', 'x')).status, 204);
  assert.equal((await clients[2].get('from outside')).text, 'x');
  assert.equal((await clients[1].put('from inside', 'y')).status, 204);
  assert.equal((await guest.get('from inside')).text, 'y');
  await program.kill();
  await until(
    async () => (await clients[0].put('without it', 'z')).status === 204,
    15_000,
    'a put',
  );
});

test('`ring health` waits until an erased object has all its replicas again', async (t) => {
  const { clients } = await ring(t, { more: { NODES: 'A,B,C,D,E', ALLOW_FAULTS: 'true' } });
  const [a, , c] = clients;
  await Promise.all(Array.from({ length: 60 }, (_, i) => a.put(`key ${i}`, 'v')));
  const wait = ['health', '--wait', '120', '--json'];
  const { keys } = JSON.parse((await command(a, wait)).stdout);
  const { observer, node } = await observe(t, `${c.url.replace('http', 'ws')}/socket`, SECRET);
  await observer.call(node, 'fault', { kind: 'lose-disk' });
  assert.equal((await tryRing(a, ['health'])).code, 1);
  await observer.call(node, 'fault', { kind: 'restart' });
  await command(a, wait);
  assert.equal(await storedKeys(clients), 3 * keys.replicated);
});
