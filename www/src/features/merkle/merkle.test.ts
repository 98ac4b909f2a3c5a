import { expect, test } from 'vitest';
import type { Trees } from '../../engine/types';
import { told, verdict } from './merkle';

const side = (node: number) => ({ node, keys: 34, bytes: 1_100 + node });
const trees = (more: Partial<Trees>): Trees => ({
  partition: 2,
  sides: [side(0), side(2)],
  levels: [],
  compared: 35,
  differing: 1,
  keys: [],
  ...more,
});

test('equal roots say at once that everything is the same', () => {
  const level = { hashes: [['9f2c', '9f2c', true]], open: null, equal_keys: 34 };
  expect(told(level as never, 'Roots')).toBe('The roots are equal, so all 34 keys match.');
  expect(told({ ...level, equal_keys: 1 } as never, 'Roots')).toBe(
    'The roots are equal, so both replicas hold the same data.',
  );
  expect(verdict(trees({ compared: 1, differing: 0 }))).toBe('Nothing has to be sent.');
});

test('what differs is counted, and so is what needs no look', () => {
  const hashes = [
    ['9f2c', '41d0', false],
    ['c07a', 'c07a', true],
    [null, null, true],
  ];
  expect(told({ hashes, open: 0, equal_keys: 12 } as never, 'Branches')).toBe(
    '1 of 3 branches differs. 12 keys are ruled out.',
  );
});

test('the bytes are those of the fuller copy', () => {
  expect(verdict(trees({}))).toBe(
    'Comparing 35 hashes finds 1 key to send. A full copy would be 34 keys, 1.1 kB.',
  );
});
