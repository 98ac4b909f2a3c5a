import { expect, test } from 'vitest';
import { essential, joined, WORDS_MAX } from './sentences';

/** Returns a claim of so many words, which begins with `word`. */
const words = (word: string, count: number) => ({
  is: 'not-replica',
  node: [word, ...Array(count - 7).fill('x')].join(' '),
});

test('an essential sentence displaces earlier optional ones, and is shortened but never dropped', () => {
  const optional = [words('detail', 10), essential([words('long', 12), words('short', 7)])];
  const told = (room: number) =>
    joined({ required: [words('fact', WORDS_MAX - room)], optional, terms: { key: 'k' } }).match(
      /fact|detail|long|short/g,
    );
  expect([22, 17, 16, 7, 6].map(told)).toEqual([
    ['fact', 'detail', 'long'],
    ['fact', 'detail', 'short'],
    ['fact', 'long'],
    ['fact', 'short'],
    ['fact', 'short'],
  ]);
});
