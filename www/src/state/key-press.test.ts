import { expect, test } from 'vitest';
import { keyOf } from './key-press';

test.each([
  ['Russian', 'л', 'KeyK', false, 'k'],
  ['Greek', 'κ', 'KeyK', false, 'k'],
  ['Dvorak', 'k', 'KeyV', false, 'k'],
  ['French', 'é', 'Digit2', false, '2'],
  ['French', '?', 'KeyM', true, '?'],
  ['Russian', '?', 'Digit7', true, '?'],
  ['German', '[', 'Digit8', false, '['],
])('on a %s keyboard, %s is read correctly', (_, key, code, shiftKey, expected) => {
  expect(keyOf({ key, code, shiftKey })).toBe(expected);
});
