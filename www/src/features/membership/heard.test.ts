import { expect, test } from 'vitest';
import type { WorldNode } from '../../engine/types';
import type { Named } from '../../ui/membership-table';
import { heardOf } from './heard';

const node = (name: string, members: string[], state: WorldNode['state'] = 'up'): Named => [
  name,
  { state, keys: {}, hints: [], members, suspects: [], partitions: 1 },
];

test('news counts from the first that heard, and whoever is down is not waited for', () => {
  const about = node('New', ['A', 'New']);
  const nodes = [node('A', ['New']), node('B', ['New']), node('C', []), node('D', [], 'crashed')];
  const told = new Map([
    ['A', 5000],
    ['B', 6200],
  ]);
  expect(heardOf([...nodes, about], about, told)).toEqual([
    { name: 'A', knows: true, after_ms: 0 },
    { name: 'B', knows: true, after_ms: 1200 },
    { name: 'C', knows: false, after_ms: null },
  ]);
});
