import { expect, test } from 'vitest';
import type { Hop } from '../../engine/types';
import { lineOf, type Plan } from './draw';
import { markAt, restsOf } from './marks';
import { piecesOf } from './scale';

const lineBetween = (from: number, to: number, part: number, apart: number) => {
  const lanes = new Map([0, 1, 2, 3, 4].map((node) => [node, node * apart]));
  const plan = { lanes, pieces: piecesOf([[0, 10]], 0, 200) } as unknown as Plan;
  return lineOf(plan, { from, to, part, sent_ms: 0, ends_ms: 10 } as Hop);
};

test('a mark rests midway between two lifelines', () => {
  const line = lineBetween(0, 2, 1, 100);
  expect(markAt(line, restsOf([line])[0] ?? 0).x).toBe(50);
});

test.each([1, 0.5, 0.26])(
  'a mark is never on a third lifeline, if it gets %d of the way',
  (part) => {
    for (const line of [lineBetween(0, 4, part, 44), lineBetween(4, 0, part, 44)]) {
      const moving = Array.from({ length: 101 }, (_, i) => markAt(line, i / 100).x);
      const gaps = [...moving, line.x2].flatMap((x) => [44, 88, 132].map((at) => Math.abs(at - x)));
      expect(Math.min(...gaps)).toBeGreaterThan(15);
    }
  },
);
