// Checks the statements of docs/guides/cloudflare.md on a local workerd.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { before, test } from 'node:test';
import { WebSocket } from 'ws';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { ring, statusWhen } from './support/operator.mjs';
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
  await clients[0].found();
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

test('a new object gets the settings that CONFIG no longer names', async (t) => {
  const data = folder(t);
  const start = async (NODES, CONFIG) => {
    const bindings = { DYNAMO_SECRET: SECRET, RING: 'edge', NODES, CONFIG };
    const { runtime, url } = await startWorkerd({ script, folder: data, bindings });
    const client = new Client(`${url}/nodes/${NODES.at(-1)}/rings/edge`);
    await client.found();
    const count = NODES.split(',').length;
    const isJoined = ({ members }) => members.length === count;
    return statusWhen(client, isJoined).finally(() => runtime.dispose());
  };
  await start('A,B,C', '{"quorum":"strict","w":3}');
  const { node, quorum, w } = await start('A,B,C,D', '');
  assert.deepEqual([node, quorum, w], ['D', 'strict', 3]);
});

test('without ADDRESS, the stress test has clients on every object', async (t) => {
  const { url } = await deploy(t);
  const { stdout } = await ring(new Client(url), [
    'stress',
    '--seconds',
    '1',
    '--clients',
    '20',
    '--json',
  ]);
  assert.deepEqual(JSON.parse(stdout).client_nodes, ['A', 'B', 'C']);
});

test('a simulation stops at its memory limit, and the next one runs', async (t) => {
  const { url } = await deploy(t);
  const headers = { Authorization: `Bearer ${SECRET}` };
  const run = (body) => fetch(`${url}/run`, { method: 'POST', headers, body });
  const growing = readFileSync(inRoot('tests/fixtures/limits/too-large.json'));
  const largeAtOnce = '{"version":1,"config":{"nodes":10000},"until_ms":0}';
  for (const scenario of [growing, largeAtOnce]) {
    const large = await run(scenario);
    assert.match(`${large.status} ${await large.text()}`, /^503 .*the memory limit was reached/);
  }
  assert.equal((await run('{"version":1,"until_ms":100}')).status, 200);
});
