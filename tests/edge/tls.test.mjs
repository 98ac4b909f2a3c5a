// Nodes join a ring through a local proxy that terminates TLS.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { pipeline } from 'node:stream';
import { test } from 'node:test';
import { createServer } from 'node:tls';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { Member, nodeProgram, RING } from './support/members.mjs';
import { folder, Program } from './support/programs.mjs';
import { Client, freePort, SECRET } from './support/ring.mjs';

/** Forwards TLS connections to `port`, with a new self-signed certificate. */
async function tlsProxy(t, port) {
  const cwd = folder(t);
  const request = 'req -x509 -newkey rsa:2048 -nodes -days 1 -keyout key -out cert -subj /CN=test';
  const args = [...request.split(' '), '-addext', 'subjectAltName=IP:127.0.0.1'];
  execFileSync('openssl', args, { cwd, stdio: 'pipe' });
  const [key, cert] = ['key', 'cert'].map((name) => readFileSync(`${cwd}/${name}`));
  const server = createServer({ key, cert }, (socket) => {
    pipeline(socket, connect(port, '127.0.0.1'), socket, () => {});
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => void server.close());
  return {
    at: `127.0.0.1:${server.address().port}`,
    trust: { NODE_EXTRA_CA_CERTS: `${cwd}/cert` },
  };
}

async function node(t, name, flags, { port, env } = {}) {
  const member = new Member(t, name, { port: port ?? (await freePort()), data: folder(t), flags });
  const args = [await nodeProgram(), ...member.args];
  const program = new Program(t, process.execPath, args, { DYNAMO_SECRET: SECRET, ...env });
  await program.said(/Node \S+ at/);
  return { program, client: member.client };
}

const FOUNDERS = {
  Node: (t, port, url) => node(t, 'A', ['--advertise', url], { port }),
  async workerd(t, port, ADDRESS) {
    const bindings = {
      DYNAMO_SECRET: SECRET.toUpperCase(),
      RING,
      NODES: 'A',
      ADDRESS,
    };
    const script = await bundleWorker();
    const { runtime } = await startWorkerd({ script, port, folder: folder(t), bindings });
    t.after(() => runtime.dispose());
  },
};

for (const [runtime, found] of Object.entries(FOUNDERS)) {
  test(`nodes join a founder on ${runtime} by https:// and wss://`, async (t) => {
    const port = await freePort();
    const { at, trust: env } = await tlsProxy(t, port);
    await found(t, port, `https://${at}`);
    const a = await new Client(`http://127.0.0.1:${port}/rings/${RING}`).found();
    const b = await node(t, 'B', ['--join', `https://${at}`], { env });
    const c = await node(t, 'C', ['--join', `wss://${at}/rings/${RING}/socket`], { env });
    for (const client of [a, b.client, c.client]) await client.whole(3);
    assert.equal((await b.client.ask('PUT', '/keys/k?w=3', { body: 'milk' })).status, 204);
    assert.equal((await a.get('k')).text, 'milk');
    const { address } = (await c.client.view()).nodes.find(({ name }) => name === 'A');
    assert.match(address, new RegExp(`^wss://${at}.*/rings/${RING}/socket$`));
  });
}

test('a node reports an untrusted certificate and a port without TLS', async (t) => {
  const port = await freePort();
  const { at } = await tlsProxy(t, port);
  const a = await node(t, 'A', [], { port });
  await a.client.found();
  const b = await node(t, 'B', ['--join', `wss://${at}`, '--join', `wss://127.0.0.1:${port}`]);
  await b.program.said(/cannot join through .*certificate was rejected.*NODE_EXTRA_CA_CERTS/);
  await b.program.said(/cannot join through .*does this port serve TLS/);
  assert.equal((await a.client.view()).nodes.length, 1);
});
