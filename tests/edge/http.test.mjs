// The same request has the same answer, wherever the node runs; what curl sends is understood.

import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { before, test } from 'node:test';
import { bundleNode, bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { denoProgram } from './support/deno.mjs';
import { folder, Program, until } from './support/programs.mjs';
import { Client, freePort, SECRET } from './support/ring.mjs';

const ALONE = { n: 1, r: 1, w: 1 };
const BEARER = `Authorization: Bearer ${SECRET}`;
let programs;

before(async () => {
  programs = { node: await bundleNode(), worker: await bundleWorker() };
});

async function spawned(t, command, runtime = []) {
  const at = `127.0.0.1:${await freePort()}`;
  const flags = ['--ring', 'edge', '--name', 'A', '--listen', at, '--data', folder(t)];
  const alone = Object.entries(ALONE).flatMap(([name, value]) => [`--${name}`, String(value)]);
  const args = [...runtime, programs.node, ...flags, ...alone];
  const program = new Program(t, command, args, { DYNAMO_SECRET: SECRET });
  await program.said(/Node A at/);
  const { url } = await new Client(`http://${at}/rings/edge`).found();
  return { url, program };
}

const HOSTS = {
  Node: (t) => spawned(t, process.execPath),
  Deno: (t) => spawned(t, denoProgram(), ['run', '--allow-all']),
  async workerd(t) {
    const more = { RING: 'edge', NODES: 'A', CONFIG: JSON.stringify(ALONE) };
    const bindings = { DYNAMO_SECRET: SECRET, ...more };
    const { runtime, url } = await startWorkerd({
      script: programs.worker,
      folder: folder(t),
      bindings,
    });
    t.after(() => runtime.dispose());
    return { url: (await new Client(`${url}/nodes/A/rings/edge`).found()).url };
  },
};

/** A request as no client library would send it, and what comes back first. */
async function raw(url, lines) {
  const { hostname, port, pathname } = new URL(url);
  const head = lines.join('\r\n').replace('RING', pathname);
  let answer = '';
  const socket = connect(port, hostname, () => {
    socket.write(Buffer.from(`${head}\r\nHost: h\r\n\r\n`, 'latin1'));
  });
  socket.on('data', (data) => {
    answer += data.toString('latin1');
  });
  socket.on('error', () => {});
  const isWhole = () => {
    const bodyAt = answer.indexOf('\r\n\r\n') + 4;
    const length = Number(/^content-length: (\d+)/im.exec(answer)?.[1] ?? 0);
    return bodyAt >= 4 && answer.length >= bodyAt + length;
  };
  await until(isWhole, 10_000, `an answer to ${head}`);
  socket.destroy();
  return answer;
}

/** One after another, in this order: method, place, and what goes along. */
const REQUESTS = [
  ['PUT', '/keys/a', { body: 'milk', headers: { 'Content-Type': 'text/plain' } }],
  ['GET', '/keys/a'],
  ['HEAD', '/keys/a'],
  ['GET', '/keys/a', { headers: { 'If-None-Match': '*' } }],
  ['PUT', '/keys/a', { body: 'eggs' }],
  ['GET', '/keys/a', { headers: { Accept: 'application/json' } }],
  ['HEAD', '/keys/a'],
  ['PUT', '/keys/a', { body: 'x', headers: { 'If-None-Match': '*' } }],
  ['PUT', '/keys/a', { body: 'x', headers: { 'Content-Encoding': 'gzip' } }],
  ['PUT', '/keys?key=..', { body: 'two dots' }],
  ['GET', '/keys?key=%2E%2E'],
  ['GET', '/keys/..'],
  ['GET', '/keys/.'],
  ['DELETE', '/keys/never'],
  ['PUT', '/keys/gone', { body: 'x' }],
  ['DELETE', '/keys/gone'],
  ['GET', '/keys/gone'],
  ['GET', '/keys/never'],
  ['POST', '/keys/a', { body: 'x' }],
  ['PUT', '/keys/empty', {}],
  ['GET', '/keys/empty'],
  ['HEAD', '/keys/empty'],
  ['PUT', '/keys/long', { body: 'x'.repeat((1 << 20) + 1) }],
  ['GET', `/keys/${'k'.repeat(1025)}`],
  ['GET', '/keys/a?R=2'],
  ['GET', '/nowhere'],
];

/** All that is said, but for what differs from ring to ring, and the connection's own. */
async function answers(url) {
  const client = new Client(url);
  const all = [];
  for (const [method, path, more] of REQUESTS) {
    // What stands between may compress where it is let.
    const plain = { 'Accept-Encoding': 'identity', ...more?.headers };
    const asked = await client.ask(method, path, { ...more, headers: plain });
    const { status, text, headers } = asked;
    const kept = [...headers].filter(([name]) => {
      return !/^(date|connection|keep-alive|transfer-encoding|etag|x-dynamo-context)$/.test(name);
    });
    if (method !== 'HEAD') kept.push(['content-length', 'any']);
    const said = Object.fromEntries(kept.sort());
    const what = text.replaceAll(new URL(url).pathname, '/rings/edge');
    all.push(`${method} ${path.slice(0, 40)}: ${status} ${what} ${JSON.stringify(said)}`);
  }
  // Epochs are random, and the boundary between siblings is a hash of their clocks too.
  return all.map((line) => line.replace(/(?<=~|sibling-)[\da-f]{8,}/g, 'HEX'));
}

test('one list of requests has the same answers under Node, Deno and workerd', async (t) => {
  const starts = Object.values(HOSTS).map((start) => start(t));
  // A host that started after the test had failed would never be stopped.
  await Promise.allSettled(starts);
  const [node, ...others] = await Promise.all(starts);
  const expected = await answers(node.url);
  for (const { url } of others) assert.deepEqual(await answers(url), expected);
  const statuses = expected.map((line) => Number(/: (\d{3}) /.exec(line)[1]));
  const put = [204, 200, 200, 304, 204, 300, 300, 400, 415];
  const dots = [204, 200, 404, 400, 204, 204, 204, 404, 404, 405];
  assert.deepEqual(statuses, [...put, ...dots, 204, 200, 200, 413, 413, 400, 404]);
  assert.match(expected[2], /"content-length":"4"/);
  assert.match(expected[16], /^GET \/keys\/gone.*"deleted":true/);
  assert.match(expected[17], /^GET \/keys\/never.*"deleted":false/);
});

test('text that is not ASCII is the same text on each', async (t) => {
  for (const [host, start] of Object.entries(HOSTS)) {
    const { url } = await start(t);
    const put = (value) =>
      raw(url, [
        'PUT RING/keys/k HTTP/1.1',
        BEARER,
        `X-Dynamo-Meta-A: ${value}`,
        'Content-Length: 0',
      ]);
    // "Ã©" in UTF-8: four bytes, which are not to be taken for two.
    assert.match(await put('\xc3\x83\xc2\xa9'), /^HTTP\/1.1 204/, host);
    const { headers } = await new Client(url).get('k');
    assert.equal(headers.get('X-Dynamo-Meta-A*'), "UTF-8''%C3%83%C2%A9", host);
    assert.match(await put('\xe9'), /^HTTP\/1.1 400[\s\S]*not UTF-8/, host);
  }
});

test('who asks before it sends a body is told whether to', async (t) => {
  for (const start of Object.values(HOSTS)) {
    const { url } = await start(t);
    const ask = (length, ...more) => {
      const expect = ['Expect: 100-continue', `Content-Length: ${length}`];
      return raw(url, ['PUT RING/keys/k HTTP/1.1', ...expect, ...more]);
    };
    assert.match(await ask(4, BEARER), /^HTTP\/1.1 100 Continue\r\n\r\n$/);
    assert.match(await ask(4), /^HTTP\/1.1 401/);
    assert.match(await ask(2_000_000, BEARER), /^HTTP\/1.1 413/);
  }
});

for (const host of ['Node', 'workerd']) {
  test(`${host}: a delete removes all siblings, or only those in its context`, async (t) => {
    const client = new Client((await HOSTS[host](t)).url);
    const { context } = await client.put('k', 'milk');
    await client.put('k', 'eggs');
    assert.equal((await client.delete('k', { context })).status, 204);
    const left = await client.get('k');
    assert.match(left.text, /eggs/);
    assert.doesNotMatch(left.text, /milk/);
    await client.put('k', 'tea');
    const deleted = await client.delete('k');
    assert.equal(deleted.status, 204);
    const { status, headers } = await client.get('k');
    assert.deepEqual([status, headers.get('X-Dynamo-Deleted')], [404, 'true']);
    await client.put('k', 'again', { context: deleted.context });
    assert.equal((await client.get('k')).text, 'again');
  });

  test(`${host}: the bounds in the OpenAPI description are the enforced ones`, async (t) => {
    const client = new Client((await HOSTS[host](t)).url);
    const { paths } = await (await fetch(new URL('/openapi.json', client.url))).json();
    const item = paths['/rings/{ring}/keys/{key}'];
    const schema = ({ parameters }, name) => parameters.find((one) => one.name === name).schema;
    const status = async (path) => (await client.ask('DELETE', `/keys/${path}`)).status;
    for (const name of ['r', 'w', 'timeout_ms']) {
      const { maximum } = schema(item.delete, name);
      assert.equal(await status(`k?${name}=${maximum}`), 204, name);
      assert.equal(await status(`k?${name}=${maximum + 1}`), 400, name);
    }
    const { maxLength } = schema(item, 'key');
    assert.equal(await status('k'.repeat(maxLength)), 204);
    assert.equal(await status('k'.repeat(maxLength + 1)), 413);
  });
}

test('a client that streams too long a value receives 413, not a reset', async (t) => {
  const { url } = await HOSTS.Node(t);
  const upload = `head -c 5000000 /dev/zero | curl -s -w '%{http_code}' -H '${BEARER}' -T -`;
  for (let i = 0; i < 5; i++) {
    const curl = new Program(t, 'sh', ['-c', `${upload} ${url}/keys/k`]);
    await curl.over;
    assert.match(curl.out, /allowed 1048576.*413$/s);
  }
});
