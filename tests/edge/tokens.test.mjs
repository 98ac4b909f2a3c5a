// Over plain HTTP, the `Client` and the `ring` commands send a token that only one process accepts.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { test } from 'node:test';
import { build } from 'vite';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { ringOf } from './support/members.mjs';
import { ring, tryRing } from './support/operator.mjs';
import { folder } from './support/programs.mjs';
import { freePort, Client as HttpClient, SECRET } from './support/ring.mjs';

const lib = { entry: inRoot('www/api/client.ts'), formats: ['es'] };
const [built] = await build({ configFile: false, logLevel: 'warn', build: { lib, write: false } });
const { Client } = await import(`data:text/javascript,${encodeURIComponent(built.output[0].code)}`);

/** Starts a server, and returns its URL and the `Authorization` headers that it receives. */
async function listen(t, respond, port = 0) {
  const captured = [];
  const server = createServer((incoming, outgoing) => {
    if (incoming.headers.authorization) captured.push(incoming.headers.authorization);
    respond(incoming, outgoing.setHeader('Connection', 'close'));
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  const close = () => new Promise((resolve) => server.close(resolve));
  t.after(close);
  return { url: `http://127.0.0.1:${server.address().port}`, captured, close };
}

/** A proxy that removes the prefix `/prefix`. `target` returns a node's port for each request. */
async function proxyTo(t, target) {
  const proxy = await listen(t, (incoming, outgoing) => {
    const { url, method, headers } = incoming;
    const to = { host: '127.0.0.1', port: target(), path: url.replace('/prefix', '') };
    const forwarded = request({ ...to, method, headers, agent: false }, (response) => {
      response.pipe(outgoing.writeHead(response.statusCode, response.headers));
    });
    incoming.pipe(forwarded);
  });
  return { ...proxy, url: `${proxy.url}/prefix` };
}

const statusWith = async (url, Authorization) =>
  (await fetch(url, { headers: { Authorization } })).status;

test('Node processes', async (t) => {
  const members = await ringOf(t, ['A', 'B', 'C']);
  const [a, b, c] = members;
  const clientOf = (...nodes) => new Client({ nodes, ring: 'ducks', secret: SECRET, attempts: 1 });

  await t.test('a proxy with a prefix passes tokens, and never sees the secret', async (t) => {
    const proxy = await proxyTo(t, () => b.port);
    await clientOf(proxy.url).put('k', 1);
    await ring(proxy, ['status']);
    assert.ok(proxy.captured.length >= 2);
    assert.doesNotMatch(proxy.captured.join(), RegExp(SECRET));
    assert.equal(await statusWith(b.client.url, proxy.captured[0]), 200);
    assert.equal(await statusWith(c.client.url, proxy.captured[0]), 401);
  });

  await t.test('a load balancer needs --send-secret, and the error says so', async (t) => {
    let turn = 0;
    const balancer = await proxyTo(t, () => members[turn++ % 3].port);
    const { code, stderr } = await tryRing(balancer, ['status']);
    assert.match(`${code} ${stderr}`, /^1 .*load balancer.*--send-secret/);
    await ring(balancer, ['status', '--send-secret']);
  });

  await t.test('a server that redirects to a node gets no token', async (t) => {
    const server = await listen(t, ({ url }, outgoing) => {
      outgoing.writeHead(307, { Location: new URL(url, b.client.url).href }).end();
    });
    await assert.rejects(clientOf(server.url).put('k', 1), /no nonce/);
    const { stderr } = await tryRing(server, ['status', '--ring', 'ducks']);
    assert.match(stderr, /no nonce.*--send-secret/);
    assert.deepEqual(server.captured, []);
  });

  await t.test('all nodes refuse what a server on a stopped node’s port receives', async (t) => {
    const client = clientOf(...members.map(({ port }) => `127.0.0.1:${port}`));
    const onlyA = clientOf(`127.0.0.1:${a.port}`);
    for (const one of [client, onlyA]) await one.put('k', 1);
    await a.process.stop();
    const respond = ({ url }, outgoing) => {
      if (url.endsWith('/nonce')) outgoing.end(JSON.stringify({ nonce: '0'.repeat(32) }));
      else outgoing.writeHead(url.includes('/keys') ? 503 : 400).end();
    };
    const server = await listen(t, respond, a.port);
    await client.put('k', 2);
    assert.equal((await tryRing(server, ['status', '--ring', 'ducks'])).code, 1);
    await server.close();
    await a.start();
    assert.equal(new Set(server.captured).size, 2);
    for (const header of server.captured) {
      for (const { client } of members) assert.equal(await statusWith(client.url, header), 401);
    }
    await a.client.whole(3);
    await onlyA.put('k', 3);
  });
});

test('the objects of a workerd share a token, which its next start refuses', async (t) => {
  const options = { script: await bundleWorker(), folder: folder(t), port: await freePort() };
  const bindings = { DYNAMO_SECRET: SECRET, RING: 'edge', NODES: 'A,B,C' };
  const first = await startWorkerd({ ...options, bindings });
  t.after(() => first.runtime.dispose());
  await new HttpClient(`${first.url}/rings/edge`).found();
  const proxy = await proxyTo(t, () => options.port);
  const client = new Client({ nodes: [proxy.url], ring: 'edge', secret: SECRET });
  await client.put('k', 1);
  const [token] = proxy.captured;
  const statuses = () =>
    Promise.all([...'ABC'].map((to) => statusWith(`${first.url}/nodes/${to}/rings/edge`, token)));
  assert.deepEqual(await statuses(), [200, 200, 200]);
  await first.runtime.dispose();
  const second = await startWorkerd({ ...options, bindings });
  t.after(() => second.runtime.dispose());
  assert.deepEqual((await client.get('k')).values, [1]);
  assert.deepEqual(await statuses(), [401, 401, 401]);
});
