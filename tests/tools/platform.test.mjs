import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { filesUnder } from '../../tools/lib/files.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { capture, invocation, tool } from '../../tools/lib/process.mjs';
import { isSupported } from '../../tools/provision/node.mjs';

const AWKWARD = ['C:\\My Files\\', 'flags = ["-C", "a"]', 'two\nlines', '%PATH% & $HOME', ''];

test('arguments arrive unchanged when the platform is Windows', () => {
  const runner = new URL('../../tools/lib/process.mjs', import.meta.url).href;
  const script = `
    Object.defineProperty(process, 'platform', { value: 'win32' });
    const { capture, status, tee } = await import(${JSON.stringify(runner)});
    const args = ['-p', 'JSON.stringify(process.argv.slice(1))', ...${JSON.stringify(AWKWARD)}];
    await status(process.execPath, args);
    await tee(process.execPath, args);
    process.stdout.write(capture(process.execPath, args).out);
  `;
  const { out, err } = capture(process.execPath, ['--input-type=module', '-e', script]);
  assert.equal(out, `${JSON.stringify(AWKWARD)}\n`.repeat(3), err);
});

test('on Windows npm is started through Node, not as a batch file', () => {
  const execPath = 'C:\\Program Files\\nodejs\\node.exe';
  const npm = (env) => invocation('npm', ['ci'], { platform: 'win32', execPath, env });
  const bundled = 'C:\\Program Files\\nodejs\\node_modules\\npm\\bin\\npm-cli.js';
  assert.deepEqual(npm({}), [execPath, [bundled, 'ci']]);
  assert.deepEqual(npm({ npm_execpath: 'D:\\yarn.js' }), [execPath, [bundled, 'ci']]);
  assert.deepEqual(npm({ npm_execpath: 'D:\\npm-cli.js' }), [execPath, ['D:\\npm-cli.js', 'ci']]);
});

test('a tool reports its exit status, and one that is killed has failed', async () => {
  const env = { CODE: '3' };
  assert.equal(await tool('node', ['-e', 'process.exit(+process.env.CODE)'], { env }), 3);
  assert.equal(await tool('node', ['-e', 'process.kill(process.pid, "SIGKILL")']), 1);
});

test('only Node 26.15 and newer are accepted', () => {
  const good = ['26.15.0', '26.100.0', '27.0.0', '100.0.0'];
  const bad = ['8.17.0', '20.19.0', '24.11.0', '25.99.0', '26.2.0', '26.14.9'];
  assert.deepEqual([...good, ...bad].filter(isSupported), good);
});

// On Windows, under a path such as `José`, `cpSync` crashes some versions of Node 22 and 24, and
// `rmSync` deletes nothing. `cp` and `rm` of node:fs/promises are implemented differently.
test('the tools, the product and the tests’ helpers call neither cpSync nor rmSync', () => {
  const callers = ['tools', 'www', 'tests/tools', 'tests/edge/support', 'tests/e2e/support']
    .flatMap((folder) => filesUnder(folder))
    .filter((path) => /\.(mjs|ts)$/.test(path) && !/node_modules/.test(path))
    .filter((path) => /\b(cp|rm)Sync\(/.test(readFileSync(inRoot(path), 'utf8')));
  assert.deepEqual(callers, []);
});
