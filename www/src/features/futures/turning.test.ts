import { expect, test } from 'vitest';
import { dotsIn, HEAD_PX } from './layout';
import { nextIndex, noiseOf, stepsOf } from './turning';

/** Looks until nothing is left to find. */
function found(counts: readonly number[]) {
  const known = new Map<number, number>();
  for (;;) {
    const index = nextIndex(known, counts.length, noiseOf(400));
    if (index === null) return known;
    known.set(index, counts[index] ?? 0);
  }
}

test('the one moment that decided is found in a few looks', () => {
  const counts = Array.from({ length: 1000 }, (_, i) => (i < 617 ? 400 : 166));
  const known = found(counts);
  expect(known.size).toBeLessThan(16);
  expect(stepsOf(known, noiseOf(400))).toEqual([{ from: 616, to: 617, change: -234 }]);
});

test('a run that came back to where it began has two such moments', () => {
  const counts = Array.from({ length: 100 }, (_, i) => (i < 20 || i >= 70 ? 400 : 100));
  const steps = stepsOf(found(counts), noiseOf(400));
  expect(steps.map(({ to }) => to).sort()).toEqual([20, 70]);
});

test('what is only chance is nobody’s moment', () => {
  const counts = Array.from({ length: 100 }, (_, i) => 200 + (i % 7) * 5);
  expect(stepsOf(found(counts), noiseOf(400))).toEqual([]);
});

test('all dots have room, however the answers fall', () => {
  for (const [width, height] of [
    [400, 500],
    [330, 260],
    [700, 240],
  ] as const) {
    for (const yes of [0, 1, 199, 399, 400]) {
      const { columns, pitch, no } = dotsIn(width, height, 400, yes);
      const rows = Math.ceil((400 - yes) / columns);
      expect(no + rows * pitch).toBeLessThanOrEqual(height + 1);
      expect(columns * pitch).toBeLessThanOrEqual(width + 1);
      expect(no).toBeGreaterThanOrEqual(2 * HEAD_PX);
    }
  }
});
