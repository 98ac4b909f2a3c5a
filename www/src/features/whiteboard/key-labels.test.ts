import { expect, test } from 'vitest';
import { keyLabels } from './key-labels';

const labelsOf = (...keys: string[]): string[] => {
  const labels = keyLabels({ keyName: (key) => key }, keys);
  return keys.map((key) => labels.get(key) ?? '');
};

test.each([
  ['cart:user-10#', 'cart:user-10#'],
  ['cart:europe:customers:user-10#', 'cart:e…mers:user-10#'],
  ['cart:europe:user-10#:saved-for-later', 'cart:e…ser-10#:save…'],
])('keys like %s keep the part in which they differ', (key, label) => {
  const numbered = (text: string): string[] => ['1', '2'].map((n) => text.replace('#', n));
  expect(labelsOf(...numbered(key))).toEqual(numbered(label));
});

test('keys that differ in several hidden places have different labels, which fit on the ring', () => {
  const gap = 'x'.repeat(20);
  const labels = labelsOf(...['a1', 'a2', 'b1', 'b2'].map((pair) => ['', ...pair, ''].join(gap)));
  expect(new Set(labels).size).toBe(4);
  expect(Math.max(...labels.map(({ length }) => length))).toBeLessThanOrEqual(26);
});
