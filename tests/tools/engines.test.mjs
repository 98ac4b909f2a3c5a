import assert from 'node:assert/strict';
import { test } from 'node:test';
import { select, verdict } from '../../tools/lib/engines.mjs';

const summary = (passed, failed = 0) => `test result: ok. ${passed} passed; ${failed} failed; 0\n`;

test('an engine passes only if its runner succeeds, no test fails and enough tests ran', () => {
  for (const [code, out, line] of [
    [0, summary(30) + summary(10), '✓ node: 40 passed, 0 failed'],
    [0, summary(39), '✕ node: 39 passed, 0 failed, at least 40 must run'],
    [0, 'skipping\n', '✕ node: 0 passed, 0 failed, at least 40 must run'],
    [0, summary(99, 1), '✕ node: 99 passed, 1 failed'],
    [1, summary(99), '✕ node: 99 passed, 0 failed'],
  ]) {
    assert.equal(verdict('node', code, out), line);
  }
});

test('engines are selected by name or by the flags of wasm-pack, which gets the rest', () => {
  assert.deepEqual(select([], ['webkit']).names, ['webkit']);
  const only = select(['--only=firefox,node'], ['webkit']);
  assert.deepEqual(only, { names: ['firefox', 'node'], rest: [] });
  const selected = select(['--headless', '--chrome', '--', 'ring'], ['webkit']);
  assert.deepEqual(selected, { names: ['chromium'], rest: ['--', 'ring'] });
  assert.throws(() => select(['--only=edge']), /found edge, allowed node, chromium/);
});
