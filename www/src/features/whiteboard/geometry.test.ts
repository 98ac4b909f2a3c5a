import { expect, test } from 'vitest';
import { measure, nodeAt, ORIGIN, type Point } from '../../ui/ring/geometry';
import { nearestIn, type Placer, placeAll } from '../../ui/ring/placement';
import type { Box } from '../../ui/ring/words';
import { boardGeometry } from './geometry';

const PROJECTOR = { width: 680, height: 500, phone: false, plain: true };
const CARD = { width: 120, height: 46 };

function distance(box: Box, point: Point): number {
  const { x, y } = nearestIn(box, point);
  return Math.hypot(x - point.x, y - point.y);
}

test.each([4, 7, 12])('with equal partitions, %i nodes have cards outside the band', (nodes) => {
  const g = boardGeometry(measure(PROJECTOR, nodes, 64));
  expect(g.orbit + g.disc).toBeLessThan(g.out - g.band);
  for (let first = 0; first < nodes; first++) {
    const owners = [0, 1, 2].map((i) => (first + i) % nodes);
    const cards = owners.map((node) => ({ place: (one: Placer) => one.atNode(node, 11, CARD) }));
    for (const [i, [, { box, isClear }]] of placeAll(g, [], cards).placed.entries()) {
      const gaps = Array.from({ length: nodes }, (_, node) => distance(box, nodeAt(g, node)));
      expect(gaps.indexOf(Math.min(...gaps))).toBe(owners[i]);
      expect(distance(box, ORIGIN)).toBeGreaterThan(g.badge);
      expect(isClear).toBe(true);
    }
  }
});
