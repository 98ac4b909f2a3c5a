import { expect, test } from 'vitest';
import type { News } from '../../engine/news';
import { growthOf, opacityOf } from './gossip';

test('the curve counts the informed nodes in the order in which they learned', () => {
  const informed = [6000, 5000, 5500].map((at_ms, node) => ({ node, at_ms }));
  expect(growthOf({ informed, uninformed: [3] } as News)).toEqual([
    { x: 0, y: 0.25 },
    { x: 0.25, y: 0.5 },
    { x: 0.5, y: 0.75 },
  ]);
});

test('older edges fade, but stay visible', () => {
  expect([0, 500, 60_000].map(opacityOf)).toEqual([1, 0.5, 0.14]);
});
