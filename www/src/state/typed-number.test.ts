import { expect, test } from 'vitest';
import { typedNumber } from './typed-number';

test('full-width digits, points, signs and spaces are read', () => {
  const typed = ['２', '１０', '０．５', '０。５', '－３', '\u3000７\u3000', '1e3'];
  expect(typed.map(typedNumber)).toEqual([2, 10, 0.5, 0.5, -3, 7, 1000]);
});

test.each(['', ' ', '2³', '１，５', 'two'])('“%s” is not a number', (text) => {
  expect(typedNumber(text)).toBeNaN();
});
