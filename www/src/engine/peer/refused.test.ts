import { expect, test } from 'vitest';
import { inWords, unlistedText } from './refused';

test('a browser that refuses storage is told as what people can mend', () => {
  const refused = new DOMException('Access is denied for this document.', 'SecurityError');
  expect(inWords(refused).message).toMatch(/needs storage .* Open the page in its own tab/);
  expect(inWords(refused).cause).toBe(refused);
  const denied = new DOMException('The user denied permission to access the database.');
  expect(inWords(denied).message).toBe(inWords(refused).message);
  const other = new DOMException('no more room', 'QuotaExceededError');
  expect(inWords(other)).toBe(other);
});

test.each(['indexedDB is not defined', "Can't find variable: indexedDB"])(
  '“%s” leads to advice on Lockdown Mode',
  (message) => {
    expect(unlistedText(new ReferenceError(message))).toMatch(/^A real node .* Lockdown Mode/);
  },
);
