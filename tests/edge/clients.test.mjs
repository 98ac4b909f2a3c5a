// Ordinary HTTP clients, with their default settings, against Node and workerd.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { bundleLan, bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { which } from '../../tools/lib/process.mjs';
import { startLan } from './support/class.mjs';
import { Member } from './support/members.mjs';
import { folder, sleep } from './support/programs.mjs';
import { Client, freePort, SECRET } from './support/ring.mjs';

const H2C = { Connection: 'Upgrade, HTTP2-Settings', Upgrade: 'h2c', 'HTTP2-Settings': 'AAEAAEAA' };
const MIB = 1 << 20;
/** Method, secret, length of the body and the expected status. A get follows each refusal. */
const REQUESTS = [
  ['PUT', SECRET, 4, 204],
  ...[
    ['PUT', 'wrong', 4, 401],
    ['PUT', 'wrong', MIB, 401],
    ['POST', SECRET, MIB / 2, 405],
    ['PUT', SECRET, MIB + 1, 413],
    ['PUT', SECRET, 12 * MIB, 413],
  ].flatMap((refused) => [refused, ['GET', SECRET, 0, 200]]),
];
const STATUSES = REQUESTS.map((one) => one.at(-1));
const ARGS = REQUESTS.map((one) => one.slice(0, 3).join(':'));

/** A test is skipped if its program is missing. */
const needs = (program) => ({ skip: !which(program) && `needs ${program}` });

async function statusesFrom(program, args) {
  const { stdout } = await promisify(execFile)(program, args);
  return stdout.trim().split(/\s+/).map(Number);
}

/** Returns the status of a request. `send` writes its body. */
async function statusOf(url, options, send) {
  const outgoing = request(url, options);
  const [[response]] = await Promise.all([once(outgoing, 'response'), send(outgoing)]);
  await text(response);
  return response.statusCode;
}

async function workerd(t, variables) {
  const config = { RING: 'edge', NODES: 'A', CONFIG: '{"n":1,"r":1,"w":1}' };
  const bindings = { DYNAMO_SECRET: SECRET, ...config, ...variables };
  const { runtime, url } = await startWorkerd({
    script: await bundleWorker(),
    folder: folder(t),
    bindings,
  });
  t.after(() => runtime.dispose());
  return url;
}

const HOSTS = {
  async Node(t) {
    const one = new Member(t, 'A', {
      port: await freePort(),
      data: folder(t),
      flags: ['--n', '1'],
    });
    await one.start();
    return one.client.url;
  },
  workerd: async (t) => (await new Client(`${await workerd(t)}/rings/edge`).found()).url,
};

for (const [host, start] of Object.entries(HOSTS)) {
  test(`${host} declines h2c, and serves the request after a refused body`, async (t) => {
    const ring = await start(t);
    assert.equal((await new Client(ring).put('first', 'v')).status, 204);
    const url = (key) => `${ring}/keys/${key}`;

    await t.test('Java', needs('javac'), async () => {
      const args = [inRoot('tests/edge/clients/Requests.java'), url('java'), ...ARGS];
      assert.deepEqual(await statusesFrom('java', args), STATUSES);
    });

    await t.test('Python', needs('python3'), async () => {
      const args = [inRoot('tests/edge/clients/send_requests.py'), url('python'), ...ARGS];
      assert.deepEqual(await statusesFrom('python3', args), STATUSES);
    });

    await t.test('curl --http2', needs('curl'), async (t) => {
      const files = folder(t);
      const args = REQUESTS.flatMap(([method, secret, bytes]) => {
        writeFileSync(`${files}/${bytes}`, Buffer.alloc(bytes));
        const body = bytes ? ['--data-binary', `@${files}/${bytes}`] : [];
        const output = ['-sS', '-o', `${files}/out`, '-w', '%{http_code} '];
        const head = ['--http2', '-X', method, '-H', `Authorization: Bearer ${secret}`];
        return ['--next', ...head, ...output, ...body, url('curl')];
      });
      assert.deepEqual(await statusesFrom('curl', args.slice(1)), STATUSES);
    });

    await t.test('a slow, chunked upload', async (t) => {
      const agent = new Agent({ keepAlive: true, maxSockets: 1 });
      t.after(() => agent.destroy());
      const headers = { ...H2C, Authorization: `Bearer ${SECRET}` };
      const upload = async (outgoing) => {
        outgoing.write(Buffer.alloc(2 * MIB));
        // Longer than the HTTP adapter of Node would wait for the rest by itself.
        await sleep(700);
        outgoing.end(Buffer.alloc(MIB));
      };
      assert.equal(await statusOf(url('slow'), { agent, headers, method: 'PUT' }, upload), 413);
      assert.equal(await statusOf(url('first'), { agent, headers }, (one) => one.end()), 200);
    });
  });
}

test('the class server declines h2c too', async (t) => {
  const port = await freePort();
  await startLan(t, { lan: await bundleLan(), site: folder(t), port });
  const options = { headers: H2C, agent: false };
  assert.equal(await statusOf(`http://127.0.0.1:${port}/`, options, (one) => one.end()), 200);
});

test('an allowed page can read the errors of a deployment, and they are definite', async (t) => {
  const Origin = 'https://app.example';
  const working = await workerd(t, { ORIGINS: Origin });
  const secretless = await workerd(t, { ORIGINS: Origin, DYNAMO_SECRET: '' });
  for (const [url, status] of [
    [`${working}/nodes/Z/rings/edge/keys/k`, 404],
    [`${secretless}/rings/edge/keys/k`, 503],
  ]) {
    const headers = { Origin, 'Access-Control-Request-Headers': 'authorization' };
    const preflight = await fetch(url, { method: 'OPTIONS', headers });
    assert.equal(preflight.status, 204);
    assert.equal(preflight.headers.get('Access-Control-Allow-Origin'), Origin);
    assert.equal(preflight.headers.get('Access-Control-Allow-Headers'), 'authorization');
    const response = await fetch(url, { method: 'PUT', body: 'v', headers: { Origin } });
    assert.equal(response.status, status);
    assert.equal(response.headers.get('Access-Control-Allow-Origin'), Origin);
    if (status === 503) assert.equal((await response.json()).definite, true);
    const foreign = await fetch(url, { headers: { Origin: 'https://other.example' } });
    assert.equal(foreign.headers.get('Access-Control-Allow-Origin'), null);
  }
});
