import { expect, test } from 'vitest';
import { type Geometry, measure, nodeAt } from './geometry';
import { type Placer, placeAll } from './placement';
import type { Box } from './words';

const CARD = { width: 140, height: 64 };
const CENTRE = { left: -55, right: 55, top: -30, bottom: 40 };

const ringOf = (nodes: number): Geometry =>
  measure({ width: 915, height: 690, phone: false, plain: true }, nodes, 128);

const cardsAt = (g: Geometry, nodes: number[]) => {
  const requests = nodes.map((node) => ({ place: (one: Placer) => one.atNode(node, 11, CARD) }));
  return placeAll(g, [CENTRE], requests).placed.map(([, placed]) => placed);
};

const gapsTo = (g: Geometry, { left, right, top, bottom }: Box): number[] =>
  Array.from({ length: g.nodes }, (_, node) => {
    const { x, y } = nodeAt(g, node);
    return Math.hypot(Math.max(0, left - x, x - right), Math.max(0, top - y, y - bottom));
  });

test('the cards of any three neighbours among twelve are nearest to their own nodes', () => {
  const g = ringOf(12);
  for (let first = 0; first < 12; first++) {
    const nodes = [0, 1, 2].map((i) => (first + i) % 12);
    const cards = cardsAt(g, nodes);
    const nearest = cards.map(({ box }) => gapsTo(g, box)).map((of) => of.indexOf(Math.min(...of)));
    expect(nearest).toEqual(nodes);
    expect(cards.every(({ isClear }) => isClear)).toBe(true);
  }
});

test('among a hundred nodes, a card that cannot be nearest to its own stands away from all', () => {
  const g = ringOf(100);
  const detached = cardsAt(g, [99, 0, 1]).filter(({ isDetached }) => isDetached);
  expect(detached.length).toBeGreaterThan(0);
  for (const { box } of detached) expect(Math.min(...gapsTo(g, box))).toBeGreaterThan(g.disc + 15);
});
