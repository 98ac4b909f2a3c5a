import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { WebSocket } from 'ws';
import { partition, select, verdict } from '../../tools/lib/engines.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { startRelay } from '../../tools/lib/test-relay.mjs';
import { folder } from '../edge/support/programs.mjs';

const summary = (passed, failed = 0, ignored = 0) =>
  `test result: ok. ${passed} passed; ${failed} failed; ${ignored} ignored; 0 filtered out\n`;

test('an engine passes only if its runner succeeds, no test fails and enough tests ran', () => {
  for (const [code, out, line] of [
    [0, summary(30) + summary(10), '✓ node: 40 passed, 0 failed'],
    [0, summary(39), '✕ node: 39 passed, 0 failed, at least 40 must run'],
    [0, 'skipping\n', '✕ node: 0 passed, 0 failed, at least 40 must run'],
    [0, summary(99, 1), '✕ node: 99 passed, 1 failed'],
    [1, summary(99), '✕ node: 99 passed, 0 failed'],
    [0, summary(99, 0, 7), '✕ node: 99 passed, 0 failed, 7 ignored'],
  ]) {
    assert.equal(verdict('node', code, out), line);
  }
});

test('a browser passes only if the ring ran over both transports', () => {
  const channel = 'test broadcast_channel::a_claim ... ok\n';
  const socket = 'test web_socket::a_claim ... ok\n';
  for (const [ring, line] of [
    [channel + socket, '✓ firefox: 99 passed, 0 failed'],
    [channel, '✕ firefox: 99 passed, 0 failed, no test of web_socket ran'],
    [socket, '✕ firefox: 99 passed, 0 failed, no test of broadcast_channel ran'],
  ]) {
    assert.equal(verdict('firefox', 0, ring + summary(99)), line);
  }
});

test('a selection passes with one test, and fails with none', () => {
  const none = 'no tests to run!\n';
  for (const [code, out, line] of [
    [0, none + summary(1), '✓ chromium: 1 passed, 0 failed'],
    [0, none + summary(0), '✕ chromium: 0 passed, 0 failed, no test ran'],
    [1, summary(0, 1), '✕ chromium: 0 passed, 1 failed'],
  ]) {
    assert.equal(verdict('chromium', code, out, true), line);
  }
});

test('a leading name, and whatever follows --, goes to the tests', () => {
  for (const [args, options, filters] of [
    [[], [], []],
    [['hints'], [], ['hints']],
    [['--', 'hints'], [], ['hints']],
    [['--test', 'ring'], ['--test', 'ring'], []],
    [['hints', '--lib', '--', '--exact'], ['--lib'], ['hints', '--exact']],
  ]) {
    assert.deepEqual(partition(args), { options, filters });
  }
});

test('the relay passes a message to the other connections of its ring, and to no others', async (t) => {
  const relay = await startRelay();
  t.after(relay.close);
  assert.match(relay.url, /^ws:\/\/127\.0\.0\.1:/);
  const sockets = ['one', 'one', 'one', 'two', 'two'].map(
    (ring) => new WebSocket(`${relay.url}/${ring}`),
  );
  await Promise.all(sockets.map((socket) => once(socket, 'open')));
  const firsts = sockets.map(async (socket) => `${(await once(socket, 'message'))[0]}`);
  const [a, b, , d, e] = sockets;
  a.send('from a');
  await Promise.all([firsts[1], firsts[2]]);
  // A connection keeps its order, so a wrong delivery of that message would arrive before these.
  b.send('from b');
  d.send('from d');
  await firsts[4];
  e.send('from e');
  assert.deepEqual(await Promise.all(firsts), ['from b', 'from a', 'from a', 'from e', 'from d']);
});

test('engines are selected by name or by the flags of wasm-pack, which gets the rest', () => {
  assert.deepEqual(select([], ['webkit']).names, ['webkit']);
  const only = select(['--only=firefox,node'], ['webkit']);
  assert.deepEqual(only, { names: ['firefox', 'node'], rest: [] });
  const selected = select(['--headless', '--chrome', '--', 'ring'], ['webkit']);
  assert.deepEqual(selected, { names: ['chromium'], rest: ['--', 'ring'] });
  assert.throws(() => select(['--only=edge']), /found edge, allowed node, chromium/);
});

/** This wasm-pack has one test, which needs the relay and is marked as ignored. */
const MOCKS = {
  cargo: `echo '{"target_directory": "target"}'`,
  'wasm-pack': `test -s .test-relay.txt || exit 1
    case "$*" in
      *" -- --include-ignored hints") echo '${summary(1)}' ;;
      *) echo '${summary(0, 0, 1)}' ;;
    esac`,
};

const skip = process.platform === 'win32' && 'the mocks are shell scripts';

test('a name runs its test beside the relay, and the command then ends', { skip }, async (t) => {
  const cwd = folder(t);
  for (const name of ['tools/lib', 'tools/provision'])
    await cp(inRoot(name), join(cwd, name), { recursive: true });
  symlinkSync(inRoot('node_modules'), join(cwd, 'node_modules'));
  const PATH = join(cwd, 'bin');
  mkdirSync(PATH);
  for (const [name, text] of Object.entries(MOCKS))
    writeFileSync(join(PATH, name), `#!/bin/sh\n${text}`, { mode: 0o755 });

  const script = `import('./tools/lib/engines.mjs').then((it) => it.engines(['hints'], ['node']))`;
  const options = { cwd, env: { PATH }, encoding: 'utf8', timeout: 60_000 };
  const { stdout, stderr, error } = spawnSync(process.execPath, ['-e', script], options);
  assert.match(stdout + stderr, /^✓ node: 1 passed, 0 failed$/m);
  assert.ifError(error);
});
