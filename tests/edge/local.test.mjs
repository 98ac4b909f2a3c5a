// What `edge` adds to the worker: the page, its configuration, its folder and what it prints.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { bundleWorker, startWorkerd } from '../../tools/lib/edge.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { ring } from './support/operator.mjs';
import { folder, linkIn, Program } from './support/programs.mjs';
import { Client, freePort, SECRET } from './support/ring.mjs';

const ROOMS_ID = '58ea2f92d3b0c9298b73bd768474cedcaf33a42f930b7d4e817ff8fa6f60a4d3';

test('workerd serves the page and nothing beside it, from folders with any name', async (t) => {
  const root = `${folder(t)}/José's "100%" \\ folder`;
  const files = {
    'site/index.html': 'page',
    'site/assets/peer-12345678.wasm': 'module',
    'site/manual/index.html': 'manual',
    'site/manual/words.json': '[]',
    'site/manual/zones.html': 'zones',
    secret: 'secret',
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(`${root}/${path}`), { recursive: true });
    writeFileSync(`${root}/${path}`, text);
  }
  const { runtime, url } = await startWorkerd({
    script: await bundleWorker(),
    folder: `${root}/objects`,
    site: `${root}/site`,
    bindings: { DYNAMO_SECRET: SECRET, RING: 'edge', NODES: 'A', ZONES: 'Zürich' },
  });
  t.after(() => runtime.dispose());
  for (const [path, text, type, caching] of [
    ['/?live', 'page', /^text\/html/, /no-cache/],
    ['/assets/peer-12345678.wasm', 'module', /^application\/wasm$/, /immutable/],
    ['/manual', 'manual', /^text\/html/, /no-cache/],
    ['/manual/words.json', '[]', /^application\/json/, /no-cache/],
    ['/manual/zones', 'zones', /^text\/html/, /no-cache/],
  ]) {
    const response = await fetch(url + path);
    assert.equal(await response.text(), text, path);
    assert.match(response.headers.get('Content-Type'), type);
    assert.match(response.headers.get('Cache-Control'), caching);
  }
  for (const path of ['/assets/', '/missing.js', '/..%2Fsecret', '/%00', '/%ff']) {
    assert.equal((await fetch(url + path)).status, 404, path);
  }
  const { text } = await (await new Client(`${url}/rings/edge`).found()).ask('GET', '/members');
  assert.equal(JSON.parse(text).zones[0].name, 'Zürich');
});

/** Runs `npm run edge` on a folder. */
async function startEdge(t, data, flags = [], env = {}) {
  const port = await freePort();
  const args = ['tools/run.mjs', 'edge', '--port', `${port}`, '--data', data, ...flags];
  const program = new Program(t, process.execPath, args, env);
  await program.said(/Stop it with/, 300_000);
  const url = `http://127.0.0.1:${port}`;
  const secret = readFileSync(`${data}/secret`, 'utf8').trim();
  return { program, url, client: new Client(`${url}/rings/edge`, secret) };
}

test('a folder of release 0.13.0 opens with its keys, and its classes stay in place', async (t) => {
  const root = folder(t);
  execFileSync('tar', [
    '-xzf',
    inRoot('tests/fixtures/released/edge/folder-9845da1.tar.gz'),
    '-C',
    root,
  ]);
  const { url, client } = await startEdge(t, `${root}/ring`);
  for (const n of [1, 2, 3]) assert.equal((await client.get(`k${n}`)).text, `v${n}`);
  // A stored class would expire, so this checks that classes are read from that release's file.
  assert.equal((await fetch(`${url}/rooms/123456/status`)).status, 404);
  assert.ok(existsSync(`${root}/ring/objects/-RoomsObject/${ROOMS_ID}.sqlite`));
});

test('the printed link and examples leave out a removed node', async (t) => {
  const data = folder(t);
  const first = await startEdge(t, data, ['--nodes', '4'], { DYNAMO_SECRET: SECRET });
  await first.client.found();
  await first.client.whole(4);
  await ring(first.client, ['remove', 'A']);
  await first.program.stop();
  const { out } = (await startEdge(t, data)).program;
  assert.match(out, /has 3 nodes/);
  const named = [...`${linkIn(out)}${out}`.matchAll(/\/nodes\/(\w+)/g)].map(([, name]) => name);
  assert.deepEqual(named, ['B', 'B', 'C']);
});
