import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judge, loadsLater } from '../../tools/lib/sizes.mjs';

const limit = { what: 'wasm', ending: '.wasm', packing: 'brotli', limit: 2048 };
const file = (path, brotli) => ({ path, brotli });

test('files of one kind are weighed together and may reach the limit', () => {
  const files = [file('a.wasm', 1024), file('b.wasm', 1024), file('c.js', 9999)];
  assert.equal(judge(limit, files).isKept, true);
});

test('where each file has the limit to itself, the heaviest decides', () => {
  const each = { ...limit, each: true };
  assert.equal(judge(each, [file('a.wasm', 2048), file('b.wasm', 2000)]).isKept, true);
  assert.equal(judge(each, [file('a.wasm', 10), file('b.wasm', 2049)]).isKept, false);
});

test('what is loaded later is weighed apart from what is loaded first', () => {
  const files = [
    { ...file('index.wasm', 2000), isLater: false },
    { ...file('menu.wasm', 2049), isLater: true },
  ];
  assert.equal(judge({ ...limit, isLater: false }, files).isKept, true);
  assert.equal(judge({ ...limit, isLater: true }, files).isKept, false);
});

test('a preloaded chunk counts as first load, whatever its name', () => {
  const html = '<link rel="modulepreload" href="./assets/later-lit.js">';
  const names = ['worker.js', 'later-lit.js', 'later-menu.js'];
  const later = names.filter((name) => loadsLater(`dist/assets/${name}`, html));
  assert.deepEqual(later, ['later-menu.js']);
  assert.equal(loadsLater('dist/manual/player.js', html), true);
});

test('one byte more breaks the limit', () => {
  const verdict = judge(limit, [file('a.wasm', 2049)]);
  assert.equal(verdict.isKept, false);
  assert.equal(verdict.text, 'wasm: 2.0 KiB brotli, at most 2 KiB');
});

test('a limit on a file that is not there is broken', () => {
  assert.equal(judge(limit, []).isKept, false);
});
