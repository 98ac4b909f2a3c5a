// Checks the statements of docs/cloudflare.md on a local workerd.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { before, test } from 'node:test';
import { WebSocket } from 'ws';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { folder } from './support/programs.mjs';
import { Client, SECRET } from './support/ring.mjs';

let script;
before(async () => {
  script = await bundleWorker('tests/edge/support/abort-worker.ts', 'deployment');
});

async function deploy(t, variables = {}) {
  const bindings = {
    DYNAMO_SECRET: SECRET,
    RING: 'edge',
    NODES: 'A,B,C',
    ORIGINS: '',
    ...variables,
  };
  const { runtime, url } = await startWorkerd({ script, folder: folder(t), bindings });
  t.after(() => runtime.dispose());
  const clients = ['A', 'B', 'C'].map((name) => new Client(`${url}/nodes/${name}/rings/edge`));
  for (const client of clients) await client.whole(3);
  return { url, clients, client: clients[0] };
}

test('without ORIGINS, only the page of the deployment reaches its ring', async (t) => {
  const { url, client } = await deploy(t);
  const put = async (Origin) => (await client.put('k', 'v', { headers: { Origin } })).status;
  const open = async (origin) => {
    const socket = new WebSocket(`${client.url}/socket`, { origin });
    await once(socket, 'open');
    socket.terminate();
  };
  assert.equal(await put(url), 204);
  await open(url);
  for (const other of ['https://other.example', 'self', 'null']) {
    assert.equal(await put(other), 403);
    await assert.rejects(open(other), /403/);
  }
});

test('a put costs about one row on each replica', async (t) => {
  const { client, clients } = await deploy(t);
  const rows = async () => {
    const counts = clients.map(async ({ url }) => (await fetch(`${url}/rows`)).json());
    return (await Promise.all(counts)).reduce((sum, count) => sum + count);
  };
  const initial = await rows();
  for (let i = 0; i < 100; i++) {
    assert.equal((await client.ask('PUT', `/keys/${i}?w=3`, { body: 'v' })).status, 204);
  }
  const perPut = ((await rows()) - initial) / 100;
  assert.ok(perPut >= 3 && perPut < 4, `${perPut} rows per put`);
});

test('a node at STORE_MIB rejects puts and serves gets and deletes', async (t) => {
  const { client } = await deploy(t, { STORE_MIB: '1' });
  let last;
  for (let i = 0; i < 20; i++) last = await client.put(`${i}`, 'x'.repeat(100_000));
  assert.equal(last.status, 503);
  assert.match(last.text, /full/);
  assert.equal((await client.get('0')).status, 200);
  assert.equal((await client.delete('0')).status, 204);
  assert.equal((await client.get('0')).status, 404);
});
