// The reports in tests/fixtures/audits are npm's own for this lock file, from a local registry with
// invented advisories.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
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
  const { code, text } = readAudit(JSON.stringify({ message: '405 Method Not Allowed' }), shipped);
  assert.equal(code, 0);
  assert.match(text, /^– skipped: .*405 Method Not Allowed$/);
});

test('an answer that is no JSON is not taken for a clean one', () => {
  assert.throws(() => readAudit('', shipped), /did not return JSON/);
});
