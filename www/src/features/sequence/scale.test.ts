import { expect, test } from 'vitest';
import { piecesOf, ticksOf, yOf } from './scale';

test('without silence time is in proportion', () => {
  const pieces = piecesOf(
    [
      [100, 104],
      [102, 110],
      [110, 120],
    ],
    0,
    400,
  );
  expect(pieces).toHaveLength(1);
  expect([100, 105, 120].map((ms) => yOf(pieces, ms))).toEqual([0, 100, 400]);
});

test('a long silence takes a strip, and a short one its own length', () => {
  const pieces = piecesOf(
    [
      [0, 10],
      [11, 20],
      [120, 130],
    ],
    0,
    340,
  );
  expect(pieces.map(({ short }) => short)).toEqual([false, false, false, true, false]);
  expect(yOf(pieces, 120) - yOf(pieces, 20)).toBeCloseTo(40);
  // 30 ms take what is left: 10 px each.
  expect(yOf(pieces, 10)).toBeCloseTo(100);
  expect(yOf(pieces, 130)).toBeCloseTo(340);
});

test('many silences leave room for what happens', () => {
  const busy = Array.from({ length: 20 }, (_, i) => [i * 100, i * 100 + 1] as const);
  const pieces = piecesOf(busy, 0, 500);
  const silent = pieces.filter(({ short }) => short);
  expect(silent).toHaveLength(19);
  expect(silent.reduce((sum, one) => sum + one.bottom - one.top, 0)).toBeCloseTo(200);
});

test('ticks are round moments outside of silences that are cut short', () => {
  const pieces = piecesOf(
    [
      [1003, 1023],
      [1200, 1210],
    ],
    0,
    640,
  );
  expect(ticksOf(pieces)).toEqual([1005, 1010, 1015, 1020, 1200, 1205, 1210]);
});

test('one moment alone has a place', () => {
  const pieces = piecesOf([[5, 5]], 10, 100);
  expect(yOf(pieces, 5)).toBeGreaterThanOrEqual(10);
  expect(ticksOf(pieces).length).toBeLessThan(2);
});

test('ticks are at least a millisecond apart, so that no label repeats', () => {
  expect(ticksOf(piecesOf([[20_000, 20_003]], 0, 600))).toEqual([20_000, 20_001, 20_002, 20_003]);
});
