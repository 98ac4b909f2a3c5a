import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeEach, expect, test } from 'vitest';
import type { ExportPage } from '../../http/routes/export.ts';
import { userShell } from '../shell.mjs';
import { saveBackup } from './backup.ts';
import { asciiLine, HEADER, trailer } from './export-file.ts';

let folder: string;
let file: string;

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'backup #1 é-')));
  file = join(folder, 'ring.jsonl');
  return () => rm(folder, { recursive: true });
});

const record = (key: string) => ({ key, versions: [{ value: 'v' }] });
const exported = (keys: string): string =>
  [HEADER, ...[...keys].map(record), trailer(keys.length)].map(asciiLine).join('');
const contents = (): Record<string, string> =>
  Object.fromEntries(
    readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );

/** Yields the pages of a ring. Each letter is a key. */
async function* ring(values: string, deleted: string | null = ''): AsyncGenerator<ExportPage> {
  const tombstones = deleted === null ? undefined : [...deleted].map((key) => ({ key }));
  const page = { progress: 0, skipped: [], tombstones: tombstones && [] };
  for (const key of values) yield { ...page, records: [record(key)] };
  yield { ...page, records: [], tombstones };
}

test.for([
  ['the same keys', 'abc', ''],
  ['more keys', 'dcba', 'e'],
  ['deleted keys', 'b', 'ac'],
  ['only deleted keys', '', 'abc'],
] as const)('a ring with %s replaces its backup', async ([, values, deleted]) => {
  writeFileSync(file, exported('abc'));
  await saveBackup(file, ring(values, deleted));
  expect(contents()).toEqual({ 'ring.jsonl': exported(values) });
});

test('after a loss of keys both files exist, and the error says how to accept it', async () => {
  writeFileSync(file, exported('abcd'));
  const error = await saveBackup(file, ring('ax', 'b')).catch((error) => error);
  const { move, quote } = userShell();
  expect(error.status).toBe(1);
  expect(error.message).toContain('2 keys in it, such as "c" (line 4)');
  expect(error.message).toContain(`\n  ${move} ${quote(`${file}.new`)} ${quote(file)}`);
  expect(contents()).toEqual({ 'ring.jsonl': exported('abcd'), 'ring.jsonl.new': exported('ax') });
  if (process.platform !== 'win32') expect(statSync(`${file}.new`).mode & 0o777).toBe(0o600);
});

test('the export after a loss is replaced in turn, unless it has lost keys too', async () => {
  writeFileSync(file, exported('a'));
  for (const values of ['x', 'xy', 'z']) {
    await expect(saveBackup(file, ring(values))).rejects.toThrow('was kept');
  }
  expect(contents()).toEqual({
    'ring.jsonl': exported('a'),
    'ring.jsonl.new': exported('xy'),
    'ring.jsonl.new.new': exported('z'),
  });
});

const BACKUP = exported('aë');
test.for([
  ['gzip', gzipSync(BACKUP)],
  ['a byte order mark and CRLF', `\ufeff${BACKUP.replaceAll('\n', '\r\n')}`],
  ['UTF-16', Buffer.from(`\ufeff${BACKUP}`, 'utf16le')],
  [
    'UTF-8, another order and no header',
    [...'ëa'].map((key) => JSON.stringify(record(key))).join('\n'),
  ],
  ['a key in base64', BACKUP.replace('"key":"\\u00eb"', '"key_base64":"w6s="')],
  ['two exports', exported('a') + exported('ë')],
] as const)('a backup with %s is compared by its keys', async ([, bytes]) => {
  writeFileSync(file, bytes);
  await expect(saveBackup(file, ring('a'))).rejects.toThrow('1 key in it');
  expect(readFileSync(file)).toEqual(Buffer.from(bytes));
  await saveBackup(file, ring('a', 'ë'));
  expect(readFileSync(file, 'utf8')).toBe(exported('a'));
});

test('a key that an older file lists only as deleted is no loss', async () => {
  writeFileSync(file, asciiLine({ key: 'a', versions: [{ deleted: true }] }));
  await saveBackup(file, ring(''));
  expect(contents()).toEqual({ 'ring.jsonl': exported('') });
});

test.for([
  ['other text', 'my notes'],
  ['a damaged line before a lost key', exported('abc').replace('"b"', '"b')],
  ['a missing end', exported('ab').slice(0, -9)],
] as const)('a file with %s is kept', async ([, text]) => {
  writeFileSync(file, text);
  for (const deleted of ['', null]) {
    await expect(saveBackup(file, ring('ab', deleted))).rejects.toThrow(
      'cannot be read as an export',
    );
    expect(contents()).toEqual({ 'ring.jsonl': text, 'ring.jsonl.new': exported('ab') });
  }
});

test('an empty file, as mktemp makes it, is replaced', async () => {
  writeFileSync(file, '');
  await saveBackup(file, ring('a'));
  expect(contents()).toEqual({ 'ring.jsonl': exported('a') });
});

test('a node that lists no tombstones is not said to have lost a key', async () => {
  writeFileSync(file, exported('ab'));
  await expect(saveBackup(file, ring('a', null))).rejects.toThrow('too old to list deleted keys');
  await saveBackup(file, ring('abc', null));
});

test('an export that fails leaves only the backup', async () => {
  async function* broken(): AsyncGenerator<ExportPage> {
    yield* ring('ab');
    throw new Error('C did not respond');
  }
  writeFileSync(file, exported('a'));
  await expect(saveBackup(file, broken())).rejects.toThrow('C did not respond');
  expect(contents()).toEqual({ 'ring.jsonl': exported('a') });
});

test('a folder in the way does not cost the export', async () => {
  writeFileSync(file, exported('a'));
  mkdirSync(`${file}.new`);
  await expect(saveBackup(file, ring('b'))).rejects.toThrow(`is in ${file}.new.new`);
  expect(readFileSync(`${file}.new.new`, 'utf8')).toBe(exported('b'));
});
