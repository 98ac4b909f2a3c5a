// `ring keys`, `ring export` and `ring import`, on Node and workerd.

import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import {
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer, request } from 'node:http';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { Member, ringOf, SUSPECT_SOON } from './support/members.mjs';
import { ring, settled, statusWhen, tryRing } from './support/operator.mjs';
import { folder } from './support/programs.mjs';
import { Client, freePort, read, SECRET } from './support/ring.mjs';

const SAMPLE_FILE = inRoot('tests/fixtures/released/edge/export-1.jsonl');
const SAMPLE = readFileSync(SAMPLE_FILE, 'utf8');
const sortedLines = (text) => text.trim().split('\n').sort();
/** Earlier releases exported a tombstone that stood beside a value. */
const withoutTombstones = (text) => text.replaceAll('{"deleted":true},', '');

async function emptyNode(t, flags = ['--n', '1']) {
  const one = new Member(t, 'A', { port: await freePort(), data: folder(t), flags });
  await one.start();
  return one.client;
}

for (const commit of ['f505fc1', '31ccc51']) {
  test(`the export of ${commit} is imported whole`, async (t) => {
    const client = await emptyNode(t);
    const file = inRoot(`tests/fixtures/released/edge/export-${commit}.jsonl`);
    await ring(client, ['import', file]);
    const { stdout } = await ring(client, ['export']);
    assert.deepEqual(
      sortedLines(stdout),
      sortedLines(withoutTombstones(readFileSync(file, 'utf8'))),
    );
  });
}

test('an import can be repeated in any encoding, and exports as it was', async (t) => {
  const client = await emptyNode(t);
  // The sample also has a tombstone, which is neither written nor present.
  const { stderr } = await ring(client, ['import', SAMPLE_FILE]);
  assert.match(stderr, /6 keys: 8 versions written, 0 versions already present/);
  const windows = `\ufeff${SAMPLE.replaceAll('\n', '\r\n')}`;
  for (const input of [
    SAMPLE + SAMPLE,
    windows,
    Buffer.from(windows.replace('ë', '\\u00eb'), 'utf16le'),
    gzipSync(SAMPLE),
  ]) {
    assert.match((await ring(client, ['import'], { input })).stderr, / 0 versions written/);
  }
  const ascii = withoutTombstones(SAMPLE).replace('ë', '\\u00eb');
  assert.deepEqual(sortedLines((await ring(client, ['export'])).stdout), sortedLines(ascii));

  await client.delete('both');
  await client.put('cart:ann', 'newer', { context: (await client.get('cart:ann')).context });
  const first = await ring(client, ['keys', '--limit', '2']);
  const rest = await ring(client, ['keys', '--after', /--after (\w+)/.exec(first.stderr)[1]]);
  assert.equal(sortedLines(first.stdout).length, 2);
  assert.deepEqual(sortedLines(first.stdout + rest.stdout), [
    'cart:ann',
    'half deleted',
    'twins',
    '{"key":"two\\nlines/.."}',
    '{"key_base64":"/wA="}',
  ]);

  const again = await ring(client, ['import', SAMPLE_FILE]);
  assert.match(again.stderr, /3 versions written, 5 versions already present/);
  assert.deepEqual((await read(client, 'both')).values.sort(), ['one', 'two']);
  assert.deepEqual((await read(client, 'cart:ann')).values.sort(), ['newer', '{"milk":1}']);
});

test('invalid input is refused with its line, and nothing is written', async (t) => {
  const [client, file] = [await emptyNode(t), `${folder(t)}/bad.jsonl`];
  for (const [text, error] of [
    ['', /is empty/],
    [SAMPLE.replace(/\{"end.*/, ''), /incomplete export/],
    [SAMPLE.slice(0, -40), /line 7: the JSON is invalid or incomplete/],
    [SAMPLE.replace(/.*twins.*\n/, ''), /line 7: expected 6 keys, but found 5.* delete its header/],
    [gzipSync(SAMPLE).subarray(0, -9), /damaged or incomplete gzip file/],
    [Buffer.from('fd377a585a0000', 'hex'), /compressed with xz; pipe .*xz -dc/],
    [Buffer.from(`\ufeff${SAMPLE.replace('ë', '├½')}`, 'utf16le'), /line 2: .*garbled.*CP437/],
    [SAMPLE.replace('"version":1', '"version":2'), /line 1: .*newer release/],
    [SAMPLE.replace('"value":"one"', '"valu":"one"'), /line 3: a version has no field "valu"/],
    [SAMPLE.replace('/wA=', '?'), /line 7: "key_base64" is not valid base64/],
    [SAMPLE.replace('kept', 'x'.repeat(2 << 20)), /line 5: a value has 2097152 bytes/],
    ['['.repeat(100 << 20), /line 1: the JSON is nested more than 16 levels/],
    ['x'.repeat(129 << 20), /line 1: the line is longer/],
  ]) {
    writeFileSync(file, text);
    const { code, stderr } = await tryRing(client, ['import', file]);
    assert.match(stderr, error);
    assert.equal(code, 2);
  }
  const body = `${SAMPLE.split('\n')[1]}\n{"key":""}`;
  assert.match((await client.ask('POST', '/import', { body })).text, /line 2: the key has 0 bytes/);
  const nested = await client.ask('POST', '/import', { body: '['.repeat(4 << 20) });
  assert.match(nested.text, /line 1: the JSON is nested/);
  for (const query of ['after=zz', 'limit=1001', 'keys_only=1', 'prefix=a']) {
    assert.equal((await client.ask('GET', `/export?${query}`)).status, 400, query);
  }
  const stranger = new Client(client.url, null);
  for (const request of ['GET /export', 'POST /import', 'GET /members', 'DELETE /members/A']) {
    assert.equal((await stranger.ask(...request.split(' '))).status, 401, request);
  }
  assert.deepEqual(JSON.parse((await client.ask('GET', '/export')).text).records, []);
});

test('an import stores all but what a key cannot take, names that, and fails', async (t) => {
  const [client, file] = [await emptyNode(t), `${folder(t)}/backup.jsonl`];
  const line = (key, count, bytes) => {
    const versions = Array.from({ length: count }, (_, i) => ({
      value: `${i}`.padEnd(bytes, 'é'),
    }));
    return JSON.stringify({ key, versions });
  };
  const others = (name) => Array.from({ length: 200 }, (_, i) => line(`${name}${i}`, 1, 1));
  const full = [line('large', 2, 300_000), line('many', 300, 1), line('huge', 5, 500_000)];
  writeFileSync(file, [...others('before'), ...full, ...others('after')].join('\n'));
  for (const counts of ['658 versions written, 0 versions', '0 versions written, 658 versions']) {
    const { code, stderr } = await tryRing(client, ['import', file]);
    assert.match(stderr, /line 201: the key "large" lacks 1 of 2 versions/);
    assert.match(stderr, /line 202: the key "many" lacks 44 of 300 versions/);
    assert.match(stderr, /line 203: the key "huge" lacks 4 of 5 versions/);
    assert.match(stderr, new RegExp(`Imported 400 keys: ${counts}.*\n✕ 3 other keys`));
    assert.equal(code, 1);
  }
  assert.equal((await client.get('after199')).text, '0');
  const { stdout } = await ring(client, ['status']);
  assert.match(stdout, /A stores 403 keys.*A refuses versions of the key "large".*To merge/s);
  assert.equal((await client.ask('POST', '/import', { body: full[0] })).status, 409);
});

test('an export replaces a backup after deletes, but not after a loss of keys', async (t) => {
  const [client, file] = [await emptyNode(t), `${folder(t)}/backup.jsonl`];
  writeFileSync(file, SAMPLE);
  await client.put('visitor', 'v');
  const { code, stderr } = await tryRing(client, ['export', file]);
  assert.match(stderr, /was kept.* 6 keys in it, such as .*\n {2}mv .*jsonl\.new.*jsonl/s);
  assert.equal(code, 1);
  assert.equal(readFileSync(file, 'utf8'), SAMPLE);
  assert.deepEqual(readdirSync(dirname(file)).sort(), ['backup.jsonl', 'backup.jsonl.new']);

  renameSync(`${file}.new`, file);
  await client.delete('visitor');
  await ring(client, ['export', file]);
  assert.match(readFileSync(file, 'utf8'), /"keys":0/);
  const page = async (query) => JSON.parse((await client.ask('GET', `/export${query}`)).text);
  assert.deepEqual((await page('?tombstones=true')).tombstones, [{ key: 'visitor' }]);
  assert.equal((await page('')).tombstones, undefined);
});

test('a ring without keys and with too few members for a read has no export', async (t) => {
  const client = await emptyNode(t, []);
  const { status, text } = await client.ask('GET', '/export');
  assert.equal(status, 503);
  assert.match(text, /no keys and only 1 member, too few for a read \(R = 2\)/);
});

test('backups survive handling', async (t) => {
  const [source, target] = await Promise.all([emptyNode(t), emptyNode(t)]);
  await t.test('an export is private, ASCII and can be filtered', (t) => copy(t, source, target));
  await t.test('an import adapts to the body limit of a proxy', (t) => importByProxy(t, target));
});

async function copy(t, source, target) {
  const file = `${folder(t)}/backup.jsonl`;
  await source.put('unwanted', 'v');
  writeFileSync(file, (await ring(source, ['export'])).stdout, { mode: 0o644 });
  await source.put('zoë', 'café 🛒');
  // Windows needs a privilege for symbolic links.
  const path = process.platform === 'win32' ? file : `${file}.link`;
  if (path !== file) symlinkSync(file, path);
  await ring(source, ['export', path]);
  if (process.platform !== 'win32') assert.equal(statSync(file).mode & 0o777, 0o600);
  assert.ok(readFileSync(file).every((byte) => byte < 0x80));
  const records = readFileSync(file, 'utf8').trim().split('\n').slice(1, -1);
  writeFileSync(file, gzipSync(records.filter((line) => !line.includes('unwanted')).join('\n')));
  await ring(target, ['import', file]);
  assert.equal((await target.get('zoë')).text, 'café 🛒');
}

/** Returns a client behind a proxy that calls `refuse` for a body beyond 50 kB. */
async function behindProxy(t, client, refuse) {
  const proxy = createServer((incoming, outgoing) => {
    const { url, method, headers } = incoming;
    if (headers['content-length'] > 50_000) return refuse(outgoing);
    const forwarded = request(new URL(url, client.url), { method, headers }, (response) => {
      response.pipe(outgoing.writeHead(response.statusCode, response.headers));
    });
    incoming.pipe(forwarded);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  t.after(() => proxy.close().closeAllConnections());
  return new Client(`http://127.0.0.1:${proxy.address().port}`);
}

async function importByProxy(t, client) {
  const line = (key, bytes) => JSON.stringify({ key, versions: [{ value: 'x'.repeat(bytes) }] });
  const input = Array.from({ length: 200 }, (_, i) => line(`k${i}`, 1_100)).join('\n');
  const polite = await behindProxy(t, client, (out) => out.writeHead(413).end('<h1>413</h1>'));
  assert.match((await ring(polite, ['import'], { input })).stderr, /200 keys: 200 versions/);
  const abrupt = await behindProxy(t, client, (out) => out.destroy());
  assert.match((await ring(abrupt, ['import'], { input })).stderr, /200 keys: 0 versions/);
  const large = await tryRing(polite, ['import'], { input: `${input}\n${line('large', 60_000)}` });
  assert.match(`${large.code} ${large.stderr}`, /^1 .*client_max_body_size.*after 200 keys/s);
}

test('a ring is copied to workerd with another N; an incomplete export fails', async (t) => {
  const members = await ringOf(t, ['A', 'B', 'C'], { flags: ['--n', '2'], timers: SUSPECT_SOON });
  const { client } = members[0];
  await settled(members.map((one) => one.client));
  const line = (_, i) => JSON.stringify({ key: `k${i}`, versions: [{ value: `v${i}` }] });
  await ring(client, ['import'], {
    input: SAMPLE + Array.from({ length: 1_200 }, line).join('\n'),
  });
  assert.equal((await client.put('large', randomBytes(1 << 20))).status, 204);
  const backups = folder(t);
  const file = `${backups}/ring.jsonl`;
  assert.match((await ring(client, ['export', file])).stderr, /Exported 1,219 keys/);
  const exported = readFileSync(file, 'utf8');

  const bindings = { DYNAMO_SECRET: SECRET, RING: 'edge', NODES: 'A,B,C' };
  const { runtime, url } = await startWorkerd({
    script: await bundleWorker(),
    folder: folder(t),
    bindings,
  });
  t.after(() => runtime.dispose());
  const edge = await new Client(`${url}/rings/edge`).found();
  const objects = [...'ABC'].map((name) => new Client(`${url}/nodes/${name}/rings/edge`));
  await settled(objects);
  await ring(edge, ['import', file]);
  await ring(edge, ['remove', 'C']);
  assert.ok((await ring(edge, ['export'])).stdout === exported, 'both rings export the same');
  // The gateway picks nodes at random, and the removed one passes its requests on.
  for (let i = 0; i < 20; i++) assert.equal((await edge.put(`new ${i}`, 'v')).status, 204);

  await members[2].process.kill();
  await statusWhen(client, (status) => !status.members[2].is_up);
  const failed = await tryRing(client, ['export', file]);
  assert.match(`${failed.code} ${failed.stderr}`, /^1 .*incomplete.*C did not respond/);
  assert.deepEqual(readdirSync(backups), ['ring.jsonl']);
  const skipping = await ring(client, ['export', '--allow-down']);
  assert.match(skipping.stderr, /Warning: C is down/);
  assert.ok(skipping.stdout === readFileSync(file, 'utf8'), 'the other replicas have every key');
});
