import { existsSync, mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { printableLink } from './secret-link';

const LINK = `http://127.0.0.1:5173/#secret=${'ab'.repeat(16)}`;
let file: string;

beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'dynamo-link-'));
  const { isTTY } = process.stdout;
  process.stdout.isTTY = false;
  file = join(folder, 'classes', 'link');
  return async () => {
    process.stdout.isTTY = isTTY;
    await rm(folder, { recursive: true });
  };
});

test('a terminal gets the link, and no file is written', () => {
  process.stdout.isTTY = true;
  expect(printableLink(LINK, file)).toBe(LINK);
  expect(existsSync(file)).toBe(false);
});

test('a pipe gets the name of a private file that has the link', () => {
  expect(printableLink(LINK, file)).toBe(`the link in ${file}`);
  expect(readFileSync(file, 'utf8')).toBe(`${LINK}\n`);
  if (process.platform !== 'win32') expect(statSync(file).mode & 0o777).toBe(0o600);
});

test('if the file cannot be written, a pipe gets a warning and still no secret', () => {
  const warn = vi.spyOn(console, 'error').mockImplementation(() => {});
  writeFileSync(dirname(file), '');
  expect(printableLink(LINK, file)).toBe('http://127.0.0.1:5173/#secret=SECRET');
  expect(warn.mock.calls).toEqual([[expect.stringContaining('Start the server in a terminal')]]);
  warn.mockRestore();
});
