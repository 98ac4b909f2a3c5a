import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readUpTo } from './read-file.ts';

const FILE = fileURLToPath(new URL('../../../package-lock.json', import.meta.url));

test('a file of exactly the limit is read whole, and a longer one is not', () => {
  const bytes = readFileSync(FILE);
  expect(readUpTo(FILE, bytes.length)?.equals(bytes)).toBe(true);
  expect(readUpTo(FILE, bytes.length - 1)).toBe(null);
});

test.runIf(existsSync('/dev/zero'))('reading an endless input stops at the limit', () => {
  expect(readUpTo('/dev/zero', 200_000)).toBe(null);
});
