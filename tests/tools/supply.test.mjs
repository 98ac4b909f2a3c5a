// The reports in tests/fixtures/audits are npm's own for this lock file, from a local registry with
// invented advisories.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { inRoot } from '../../tools/lib/paths.mjs';
import { readAudit, shippedPaths } from '../../tools/lib/supply.mjs';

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
