import { expect, test } from 'vitest';
import { stretchesOf } from './zones';

test('neighbours of one zone stand together, also past twelve o’clock', () => {
  expect(stretchesOf(['east', 'west', 'west', 'north', 'east'])).toEqual([
    { zone: 'west', first: 1, count: 2 },
    { zone: 'north', first: 3, count: 1 },
    { zone: 'east', first: 4, count: 2 },
  ]);
});

test('where there is one zone, or none, nothing is drawn', () => {
  expect(stretchesOf(['east', 'east'])).toEqual([]);
  expect(stretchesOf(['', '', ''])).toEqual([]);
});
