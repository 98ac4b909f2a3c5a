import { expect, test } from 'vitest';
import { Rng } from '../../../shared/rng.ts';
import type { HealthReport } from '../../engine/types';
import { measure, nodeAt, ontoCircle, turnOf } from './geometry';
import { layOut, marksOf } from './marks';

const TOKENS = [...Array(12).keys()].map((i) => i / 12);

test.each([
  [640, 480],
  [360, 300],
  [1100, 800],
])('marks keep their true angles, and stay in a view of %i by %i', (width, height) => {
  const rng = new Rng('marks');
  const angles = Array.from({ length: 120 }, () => rng.below(100_000) / 100_000).sort();
  const banded = measure({ width, height, phone: width < 400, plain: true }, 12, 12);
  for (const g of [banded, ontoCircle(banded, TOKENS, true)]) {
    layOut(g, angles).forEach((at, i) => {
      expect(turnOf(at)).toBeCloseTo(angles[i] ?? 0, 6);
      expect(Math.abs(at.x) < width / 2 && Math.abs(at.y) < height / 2).toBe(true);
      const nodes = TOKENS.map((_, node) => nodeAt(g, node));
      expect(Math.min(...nodes.map(({ x, y }) => Math.hypot(x - at.x, y - at.y)))).toBeGreaterThan(
        g.disc,
      );
    });
  }
});

test('a range shows the worst state of its keys, and an empty range nothing', () => {
  const none = { replicated: 0, hinted: 0, under_replicated: 0, offline: 0, lost: 0 };
  const ranges = [
    { ...none, replicated: 90, hinted: 1 },
    none,
    { ...none, hinted: 9, lost: 1 },
    none,
  ];
  expect(marksOf({ keys: [], ranges } as unknown as HealthReport)).toEqual([
    { key: '', angle: 0.125, state: 'hinted' },
    { key: '', angle: 0.625, state: 'lost' },
  ]);
});
