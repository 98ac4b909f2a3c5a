import { expect, test } from 'vitest';
import { fileText } from './file-text.ts';

const TEXT = '{ "key": "Käse 🧀" }';
const MARKED = `\ufeff${TEXT}`;

test.for([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a mark', Buffer.from(MARKED)],
  ['UTF-16, as PowerShell writes it', Buffer.from(MARKED, 'utf16le')],
  ['UTF-16, high byte first', Buffer.from(MARKED, 'utf16le').swap16()],
] as const)('a file in %s is read', ([, bytes]) => {
  expect(fileText(bytes)).toBe(TEXT);
});

test.for([
  ['Latin-1', Buffer.from('Käse', 'latin1')],
  ['UTF-16 without a mark', Buffer.from('{}', 'utf16le')],
  ['truncated UTF-16', Buffer.from(MARKED, 'utf16le').subarray(0, -1)],
  ['UTF-32', Buffer.from('fffe00007b000000', 'hex')],
] as const)('a file in %s is refused', ([, bytes]) => {
  expect(() => fileText(bytes)).toThrow('it is not text in UTF-8');
});
