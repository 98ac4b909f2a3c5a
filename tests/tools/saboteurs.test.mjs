// The saboteurs are built only before a release. These checks keep them applicable meanwhile.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { substitute } from '../../tools/testing/saboteurs.mjs';

test('every substitution applies, and together they plant every fault', () => {
  const copy = [...substitute().values()].join('\n');
  const list = readFileSync(inRoot('tests/rust/saboteurs/sabotage.rs'), 'utf8');
  const names = (text, pattern) => new Set([...text.matchAll(pattern)].map(([, name]) => name));
  const faults = names(list, /^ {4}(\w+) "§/gm);
  assert.ok(faults.size > 0);
  assert.deepEqual(names(copy, /planted!\((\w+)\)/g), faults);
});

test('a text is replaced only if it occurs exactly once', () => {
  const apply = (source) => substitute('# why\n@ a.rs\n- b()\n+ $&\n+ c()\n', () => source);
  assert.deepEqual(apply('a(); b();'), new Map([['a.rs', 'a(); $&\nc();']]));
  assert.throws(() => apply('a();'), /line 3: a.rs has this text 0 times: b\(\)/);
  assert.throws(() => apply('b(); b();'), /has this text 2 times/);
  assert.throws(() => substitute('-b()'), /:1 must begin with/);
});
