import assert from 'node:assert/strict';
import * as fs from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { ENTRIES_MAX, readEntry, writeEntry } from '../../tools/lib/cache.mjs';

const FILES = [['a.wasm', Buffer.from([0, 97, 255, 200, 10])]];

function emptyFolder(t) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'cache-'));
  t.after(() => rm(folder, { recursive: true }));
  return folder;
}

test('an entry that is cut or changed at any byte is missing, never wrong', async (t) => {
  const folder = emptyFolder(t);
  await writeEntry(folder, 'key', FILES);
  assert.deepEqual(readEntry(folder, 'key'), FILES);
  const whole = fs.readFileSync(join(folder, 'key'));
  for (const [i, byte] of whole.entries()) {
    for (const damaged of [whole.subarray(0, i), whole.with(i, byte ^ 1)]) {
      fs.writeFileSync(join(folder, 'key'), damaged);
      assert.deepEqual(readEntry(folder, 'key') ?? FILES, FILES);
    }
  }
});

test('the cache keeps the most recently used entries, and no interrupted write', async (t) => {
  const folder = emptyFolder(t);
  const keys = Array.from({ length: ENTRIES_MAX }, (_, i) => `key-${i}`);
  fs.writeFileSync(join(folder, 'old.partial'), '');
  fs.utimesSync(join(folder, 'old.partial'), 1, 1);
  for (const [i, key] of keys.entries()) {
    await writeEntry(folder, key, FILES);
    fs.utimesSync(join(folder, key), i + 2, i + 2);
  }
  readEntry(folder, 'key-0');
  for (const _ of ['written', 'replaced']) await writeEntry(folder, 'new', FILES);
  assert.deepEqual(fs.readdirSync(folder).sort(), [...keys.toSpliced(1, 1), 'new']);
});

test('a cache that cannot be written causes only a warning', async (t) => {
  const file = join(emptyFolder(t), 'file');
  fs.writeFileSync(file, '');
  const warnings = [];
  t.mock.method(console, 'warn', (text) => warnings.push(text));
  await writeEntry(file, 'key', FILES);
  assert.match(warnings.join(), /^The build was not cached: .*file/);
  assert.equal(readEntry(file, 'key'), undefined);
});
