import { expect, test } from 'vitest';
import { essential, joined, WORDS_MAX } from './sentences';

const words = (word: string, count: number): string => Array(count).fill(word).join(' ');

test('an essential sentence displaces earlier optional ones, and is shortened but never dropped', () => {
  const optional = [words('detail', 6), essential([words('long', 8), words('short', 3)])];
  const told = (room: number): string[] => [
    ...new Set(joined({ required: [words('fact', WORDS_MAX - room)], optional }).split(' ')),
  ];
  expect([14, 9, 8, 3, 2].map(told)).toEqual([
    ['fact', 'detail', 'long'],
    ['fact', 'detail', 'short'],
    ['fact', 'long'],
    ['fact', 'short'],
    ['fact', 'short'],
  ]);
});
