import { expect, test } from 'vitest';
import { FIGURE } from './tail';
import { show } from './test-support';

const SLOW = { timeout: 300_000 };
const FACTORS = [1, 2, 3, 4, 5, 6];

test(
  'at first the 99.9th percentile is about ten times the mean, as in Figure 4',
  SLOW,
  async () => {
    const { all_ms, median_ms, mean_ms, p999_ms } = (await show(FIGURE, 0)).result;
    const above = (limit: number) => all_ms.filter((ms) => ms > limit).length;
    expect([0, median_ms, p999_ms].map(above)).toEqual([10_000, 5000, 10]);
    expect(all_ms.reduce((sum, ms) => sum + ms - mean_ms, 0)).toBeCloseTo(0);
    expect(Math.abs(p999_ms / mean_ms - 10)).toBeLessThan(2);
  },
);

test('each step of slowness adds to the tail, and far more than to the mean', SLOW, async () => {
  let before = await show(FIGURE, 0);
  expect(before.isReached).toBe(false);
  for (const factor of FACTORS.slice(1)) {
    const now = await show(FIGURE, 0, { factor });
    const { p999_ms, mean_ms, usual } = now.result;
    expect(p999_ms).toBeGreaterThan(before.result.p999_ms);
    expect(p999_ms - usual.p999_ms).toBeGreaterThan(10 * (mean_ms - usual.mean_ms));
    before = now;
  }
  expect(before.isReached).toBe(true);
});

test('no single write gains from a slower node or a larger W', SLOW, async () => {
  const run = async (factor: number, w: number) =>
    (await show(FIGURE, 1, { factor: Math.max(1, factor), w: Math.max(1, w) })).result.all_ms;
  for (const factor of FACTORS) {
    expect(new Set(await run(factor, 1)).size).toBe(1);
    for (const w of [2, 3]) {
      const now = await run(factor, w);
      for (const easier of [await run(factor - 1, w), await run(factor, w - 1)]) {
        expect(now.filter((ms, i) => ms < (easier[i] ?? 0))).toEqual([]);
      }
    }
  }
});
