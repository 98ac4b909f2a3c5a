// Tests of `dynamo-playground lab`, as installed from the package.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';

const solution = (name) => inRoot(`tests/fixtures/lab/${name}.js`);
const TAGGED = readFileSync(solution('tagged-adds'), 'utf8');

/** `program` is lib/command.mjs, and `folder` is for scratch files. */
export function labTests(program, folder) {
  const command = (...args) =>
    spawnSync(process.execPath, [program, ...args], { cwd: folder, encoding: 'utf8' });
  // A slow machine must not trip the watchdog.
  const lab = (...args) => command('lab', '--timeout', '600', ...args);
  const file = (name, content) => {
    writeFileSync(join(folder, name), content);
    return name;
  };

  test('lab grades the manual’s lab file and a solution, both in UTF-16', () => {
    const [, example] = /```json\n(.*?)```/s.exec(
      readFileSync(inRoot('docs/guides/lab.md'), 'utf8'),
    );
    const utf16 = (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
    const files = [file('lab.json', utf16(example)), file('cart.js', utf16(TAGGED))];
    const { status, stdout, stderr } = lab(...files, '--seed', 'secret', '--json');
    assert.equal(status, 0, stdout + stderr);
    const { score, tests } = JSON.parse(stdout);
    assert.equal(score, 10);
    const first = { name: 'Both sides remove', score: 2, max_score: 2, status: 'passed' };
    assert.deepEqual(tests[0], { ...first, output: 'Got jam.' });
    assert.equal(tests[1].visibility, 'after_published');
  });

  test('lab exits 1 for a wrong cart, and writes the failed runs as scenarios', () => {
    const { status, stdout } = lab('cart', solution('two-sets'), '--out', 'failed');
    assert.equal(status, 1);
    assert.match(stdout, /✕ A removed item can be added again \(0\/1\)\n +Expected eggs; got an/);
    assert.match(stdout, /\nScore: 7 of 15\n$/);
    const written = readdirSync(join(folder, 'failed'));
    assert.equal(written.length, 3);
    assert.equal(command('run', join('failed', written[0])).status, 0);
  });

  test('lab reports an error in the code as text, with its line', () => {
    const broken = file('broken.js', '\nthrow new Error("<b>\\x1b[2J");');
    const { status, stdout } = lab('cart', broken);
    assert.equal(status, 1);
    assert.equal(stdout, '✕ Line 2: The code threw Error: <b>\\x1b[2J.\nScore: 0 of 15\n');
    const { score, output_format, tests } = JSON.parse(lab('cart', broken, '--json').stdout);
    assert.deepEqual([score, output_format, tests.length], [0, 'text', 8]);
  });

  test('lab gives no score for bad input (2) or when the watchdog stops it (3)', () => {
    const steps = [{ add: 'tea', via: 'Z' }];
    const invalid = file('invalid.json', JSON.stringify({ lab: 1, cases: [{ name: 'a', steps }] }));
    const slow = file('slow.js', 'const big = new Array(1e5).fill(1); for (;;) big.join();');
    for (const [args, code, message] of [
      [['cart'], 2, /lab: found cart, allowed/],
      [['cart', 'missing.js'], 2, /missing\.js cannot be read: no such file/],
      [[invalid, slow], 2, /invalid\.json: cases\[0\]\.steps\[0\]: .*"Z"/],
      [['cart', slow, '--timeout', '1'], 3, /slow\.js: The code was stopped after 1 s/],
    ]) {
      const { status, stdout, stderr } = lab(...args, '--json');
      assert.deepEqual([status, stdout], [code, '']);
      assert.match(stderr, message);
    }
  });
}
