// The packed file, installed and used.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { inRoot, root } from '../../tools/lib/paths.mjs';
import { apiTests } from './api.mjs';
import { edgeTests } from './edge.mjs';
import { gradescopeTests } from './gradescope.mjs';
import { interfaceTests } from './interfaces/index.mjs';
import { labTests } from './lab.mjs';
import { progressTests } from './progress.mjs';
import { COMMAND, ENV, installed, place, playsTheStory, run } from './support.mjs';

const { version } = JSON.parse(readFileSync(inRoot('package.json'), 'utf8'));
const PACKED = join(place, `dynamo-playground-${version}.tgz`);

test('the packed file plays, refuses, serves the page and is small', async (t) => {
  run('npm', ['pack', '--pack-destination', place], root);
  const folder = installed('file', PACKED);
  playsTheStory(folder);

  const play = (input, ...args) =>
    run('npx', [...COMMAND, 'run', ...args], folder, { input, ok: false });
  const told = play('{ "version": 9 }', '-');
  assert.deepEqual([told.status, told.stdout], [2, '']);
  assert.equal(told.stderr, 'version: found 9, allowed 1\n');
  const expects = '"script": [{ "at_ms": 9, "expect": { "hints": { "count": 7 } } }]';
  const broken = play(
    `{ "version": 1, "config": { "nodes": 3 }, "until_ms": 10, ${expects} }`,
    '-',
  );
  assert.equal(broken.status, 1);
  assert.match(broken.stderr, /^script\[0\]\.expect failed at 9 ms, .* 0 hints, expected 7/);
  const stranger = run('npx', [...COMMAND, 'walk'], folder, { ok: false });
  assert.deepEqual([stranger.status, stranger.stdout], [2, '']);
  assert.match(stranger.stderr, /found walk, allowed serve, run, node/);

  // What a page elsewhere loads is there, by this name.
  const program = join(folder, 'node_modules/dynamo-playground/lib/command.mjs');
  const served = spawn(process.execPath, [program, '--port', '0'], { cwd: folder, env: ENV });
  t.after(() => served.kill());
  const [said] = await once(served.stdout, 'data');
  const [page] = /http\S+/.exec(String(said));
  const answer = await fetch(`${page}dynamo-playground.js`);
  assert.equal(answer.headers.get('content-type'), 'text/javascript; charset=utf-8');
  assert.match(await answer.text(), /^export \* from '\.\/assets\/element-/);
  assert.match(await (await fetch(page)).text(), /<dynamo-playground page>/);

  // No sources, no tests, and only the servers' dependencies.
  const lock = JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8'));
  const packages = Object.keys(lock.packages).filter(Boolean).sort();
  const names = packages.map((path) => path.replace('node_modules/', ''));
  assert.deepEqual(names, [
    '@hono/node-server',
    '@noble/hashes',
    'bare-addon-resolve',
    'bare-host-parser',
    'bare-module-resolve',
    'bare-semver',
    'dynamo-playground',
    'fs-native-extensions',
    'hono',
    'require-addon',
    'which-runtime',
    'ws',
    'zod',
  ]);
});

apiTests(join(place, 'file'), run);
interfaceTests(join(place, 'file/node_modules/dynamo-playground'));

const PROGRAM = join(place, 'file/node_modules/dynamo-playground/lib/command.mjs');
const TOO_LARGE = inRoot('tests/fixtures/limits/too-large.json');

labTests(PROGRAM, place);
progressTests(PROGRAM, place);
gradescopeTests(place, run);
edgeTests(PACKED);

test('run accepts $schema, and exits 2 with advice above its memory limit', () => {
  const limited = (file, mib, input) =>
    run(process.execPath, [PROGRAM, 'run', file, '--max-memory', mib], place, { input, ok: false });
  assert.equal(limited('-', '32', '{ "$schema": "s", "version": 1, "until_ms": 1 }').status, 0);
  const { status, stdout, stderr } = limited(TOO_LARGE, '32');
  assert.deepEqual([status, stdout], [2, '']);
  assert.match(stderr, /^out of memory: the run needs more than 3[0-2] MiB\. Use fewer .*\n$/);
  assert.match(limited(TOO_LARGE, '1G').stderr, /--max-memory: found 1G/);
});

test('on an older Node, the command exits 2 and names the version that it needs', () => {
  const older =
    'data:text/javascript,Object.defineProperty(process.versions,"node",{value:"26.2.0"})';
  const args = ['--import', older, PROGRAM, '--help'];
  const { status, stderr } = run(process.execPath, args, place, { ok: false });
  assert.equal(status, 2);
  assert.match(stderr, /Node 26\.2\.0 is not supported: use 26\.15 or newer/);
});

const LINUX_ONLY = { skip: process.platform !== 'linux' && 'only Linux enforces ulimit -v' };

test('run exits 2 with advice when address space is limited', LINUX_ONLY, () => {
  const args = ['-c', 'ulimit -v 2500000; exec "$@"', 'sh', process.execPath, PROGRAM, 'run'];
  for (const env of [{}, { NODE_OPTIONS: '--disable-wasm-trap-handler' }]) {
    const { status, stderr } = run('sh', [...args, TOO_LARGE], place, { env, ok: false });
    assert.equal(status, 2, stderr);
    assert.match(stderr, /^(running for .*\n)*out of memory: .*\n$/);
  }
});

test('a long run reports progress without a terminal', async (t) => {
  const child = spawn(process.execPath, [
    PROGRAM,
    'run',
    inRoot('tests/fixtures/limits/very-long.json'),
  ]);
  t.after(() => child.kill());
  const [line] = await once(child.stderr, 'data');
  assert.match(String(line), /^running for \d+ s: \d+ of 36000000 ms, \d+ events\n/);
});

test('a bundler takes the element along, with its workers and modules', () => {
  const folder = join(place, 'file');
  const page = '<dynamo-playground lesson="2"></dynamo-playground>';
  writeFileSync(join(folder, 'index.html'), `${page}<script type="module" src="main.js"></script>`);
  writeFileSync(join(folder, 'main.js'), "import 'dynamo-playground';\n");
  run(process.execPath, [inRoot('node_modules/vite/bin/vite.js'), 'build'], folder);
  const { stdout } = run('find', ['dist', '-type', 'f'], folder);
  assert.match(stdout, /dynamo_playground_bg-.*\.wasm/);
  assert.match(stdout, /worker-.*\.js/);
  // A file that a script names and the bundler did not write would be a 404.
  const files = stdout.trim().split('\n');
  for (const script of files.filter((file) => file.endsWith('.js'))) {
    const code = readFileSync(join(folder, script), 'utf8');
    for (const [name] of code.matchAll(/[\w-]+-[\w-]{8}\.(?:js|wasm)\b/g)) {
      assert.ok(files.includes(`dist/assets/${name}`), `${script} names ${name}`);
    }
  }
});

test('what is missing is told in one line, and an install in a clone builds nothing', () => {
  const prepare = (env) =>
    run(process.execPath, ['tools/run.mjs', 'prepare'], root, { env, ok: false });
  const bare = { PATH: place, DYNAMO_BUILT: '' };
  const refused = prepare({ ...bare, npm_package_resolved: root });
  assert.equal(refused.status, 1);
  assert.match(
    refused.stderr.trim(),
    /^✕ dynamo-playground has to be built from source: .*not found\..*$/,
  );
  assert.deepEqual([prepare(bare).status, prepare(bare).stdout], [0, '']);
});
