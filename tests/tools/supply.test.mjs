// The reports in tests/fixtures/audits are npm's own for this lock file, from a local registry with
// invented advisories.

import assert from 'node:assert/strict';
import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { describe, test } from 'node:test';
import { promisify } from 'node:util';
import { filesUnder } from '../../tools/lib/files.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { readAudit, shippedPaths } from '../../tools/lib/supply.mjs';
import { folder } from '../edge/support/programs.mjs';

const read = (path) => readFileSync(inRoot(path), 'utf8');
const shipped = shippedPaths(JSON.parse(read('package-lock.json')).packages);
const recorded = (name) => read(`tests/fixtures/audits/${name}.json`);

test('an audit that finds nothing says so', () => {
  const out = JSON.stringify({ vulnerabilities: {}, metadata: { vulnerabilities: { total: 0 } } });
  assert.deepEqual(readAudit(out, shipped), { code: 0, text: '✓ no known vulnerabilities' });
});

test('development and build tools are listed, also with their own copy of a shipped package', () => {
  assert.deepEqual(readAudit(recorded('dev'), shipped), {
    code: 0,
    text:
      '✓ no known vulnerabilities in shipped packages\n' +
      'Only for development: @11ty/eleventy (critical), miniflare (high), nunjucks (critical), ' +
      'sharp (high), undici (high), wrangler (high), ws (high)',
  });
});

test('a high advisory on a package that the page bundles fails', () => {
  assert.deepEqual(readAudit(recorded('shipped'), shipped), {
    code: 1,
    text:
      'Shipped to users: lit (high), lit-element (high), lit-html (high), zod (low)\n' +
      'Only for development: miniflare (high), sharp (high), wrangler (high)',
  });
});

test('a shipped package fails only with a high or critical advisory', () => {
  const codes = ['low', 'moderate', 'high', 'critical'].map((severity) => {
    const out = recorded('shipped').replaceAll('"severity": "high"', `"severity": "${severity}"`);
    return readAudit(out, shipped).code;
  });
  assert.deepEqual(codes, [0, 0, 1, 1]);
});

test('what a shipped package needs is shipped, in the copy that it loads', () => {
  const packages = {
    '': { dependencies: { a: '' }, devDependencies: { b: '' } },
    www: { dependencies: { vite: '', '@s/c': '' } },
    'node_modules/a': { dependencies: { b: '' }, optionalDependencies: { absent: '', d: '' } },
    'node_modules/a/node_modules/b': { peerDependencies: { a: '', e: '' } },
    ...Object.fromEntries(['b', '@s/c', 'd', 'e', 'vite'].map((it) => [`node_modules/${it}`, {}])),
  };
  const names = [...shippedPaths(packages)].map((path) => path.replaceAll('node_modules/', ''));
  assert.deepEqual(names.sort(), ['', '@s/c', 'a', 'a/b', 'd', 'e', 'www']);
});

test('a registry that cannot be asked is told as skipped, with its reason', () => {
  const { skipped } = readAudit(JSON.stringify({ message: '405 Method Not Allowed' }), shipped);
  assert.match(skipped, /405 Method Not Allowed$/);
});

test('an answer that is no JSON is not taken for a clean one', () => {
  assert.throws(() => readAudit('', shipped), /did not return JSON/);
});

const AUDIT = `
  import { runParts } from './tools/lib/parts.mjs';
  import { audits } from './tools/lib/supply.mjs';
  const parts = audits({ offline: process.argv[1] === 'true' });
  process.exitCode = await runParts(parts.filter(([name]) => name === 'npm audit'));`;

/** Runs the real npm's audit against a local registry, which knows no advisory. */
async function audit(t, { offline = false, npmOffline = false, status = 200 }) {
  let isAnswered = false;
  const registry = createServer((request, response) => {
    isAnswered ||= status === 200 && request.url.includes('/security/');
    request.resume().on('end', () => response.writeHead(status).end('{}'));
  });
  await once(registry.listen(0, '127.0.0.1'), 'listening');
  t.after(() => registry.close());
  const inherited = Object.entries(process.env).filter(([name]) => !/^npm_config_/i.test(name));
  const env = {
    ...Object.fromEntries(inherited),
    npm_config_registry: `http://127.0.0.1:${registry.address().port}/`,
    npm_config_noproxy: '127.0.0.1',
    npm_config_offline: String(npmOffline),
    npm_config_update_notifier: 'false',
  };
  const args = ['--input-type=module', '--eval', AUDIT, String(offline)];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: inRoot('.'), env });
  return { isAnswered, hasTick: stdout.includes('✓') };
}

for (const [when, options, isAnswered] of [
  ['a registry that answers', {}, true],
  ['a registry that refuses', { status: 405 }, false],
  ['our --offline', { offline: true }, false],
  ['an --offline that npm has kept', { npmOffline: true }, false],
]) {
  test(`with ${when}, the audit and its summary print ${isAnswered ? 'a' : 'no'} tick`, async (t) => {
    assert.deepEqual(await audit(t, options), { isAnswered, hasTick: isAnswered });
  });
}

const COPIED = ['tools/tasks/verify.mjs', 'tools/lib', 'tools/provision', 'package-lock.json'];
/** A plan without tests, and programs that contact nobody. */
const MOCKS = {
  'tools/testing/plan.mjs': 'export const plan = () => ({});',
  'tools/testing/steps.mjs': `import { runParts } from '../lib/parts.mjs';
    export const runPlan = (_, after) => runParts(after);`,
  'bin/cargo-deny': '#!/bin/sh',
  'bin/cargo': `#!/bin/sh
    case "$*" in *--help) ;; *fetch*) exit $FETCH;; *advisories*) exit $CHECK;; esac`,
  'bin/npm': `#!/bin/sh
    case "$1" in config) echo false;;
      audit) echo '{ "vulnerabilities": {}, "metadata": { "vulnerabilities": {} } }';; esac`,
};
const VERIFY = `import verify from './tools/tasks/verify.mjs';
  process.exitCode = await verify(process.argv.slice(1));`;

/**
 * Runs a copy of the task, and returns its exit status and its summary's marks. `fetch` and `check`
 * are cargo's exit statuses for the RustSec database.
 */
function verify(t, { args = [], fetch = 0, check = 0 }) {
  const cwd = folder(t);
  const copies = COPIED.flatMap((path) => filesUnder(path)).map((path) => [path, read(path)]);
  for (const [path, text] of [...copies, ...Object.entries(MOCKS)]) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text, { mode: 0o755 });
  }
  const env = { PATH: join(cwd, 'bin'), FETCH: String(fetch), CHECK: String(check) };
  const { status, stdout } = spawnSync(
    process.execPath,
    ['--input-type=module', '--eval', VERIFY, '--', ...args],
    { cwd, env, encoding: 'utf8' },
  );
  const markOf = (name) => RegExp(`^(.) ${name}  `, 'm').exec(stdout)?.[1];
  return { status, rust: markOf('RustSec advisories'), npm: markOf('npm audit') };
}

describe('verify', { skip: process.platform === 'win32' && 'the mocks are shell scripts' }, () => {
  test('ticks both audits if their databases know no advisory', (t) => {
    assert.deepEqual(verify(t, {}), { status: 0, rust: '✓', npm: '✓' });
  });

  test('fails for a RustSec advisory', (t) => {
    assert.deepEqual(verify(t, { check: 1 }), { status: 1, rust: '✕', npm: '✓' });
  });

  test('skips an unreachable RustSec database, whatever an old copy would say', (t) => {
    for (const check of [0, 1]) {
      assert.deepEqual(verify(t, { fetch: 1, check }), { status: 0, rust: '–', npm: '✓' });
    }
  });

  test('skips both audits with --offline', (t) => {
    assert.deepEqual(verify(t, { args: ['--offline'] }), { status: 0, rust: '–', npm: '–' });
  });
});
