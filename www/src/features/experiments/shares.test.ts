import { expect, test } from 'vitest';
import { interval, more, times } from './shares';

test('the interval of a share holds it, is narrower for more, and is no point for none', () => {
  const [low, high] = interval([681, 200]);
  expect(low).toBeCloseTo(0.261, 2);
  expect(high).toBeCloseTo(0.329, 2);
  const [none, few] = interval([4_648, 0]);
  expect(none).toBe(0);
  expect(few).toBeGreaterThan(0);
  expect(interval([0, 0])).toEqual([0, 1]);
});

test('percentiles are times that were measured', () => {
  const all = Array.from({ length: 1_000 }, (_, i) => 1_000 - i);
  expect(times(all)).toEqual({ mean: 500.5, p99: 990, p999: 999 });
  expect(times([])).toEqual({ mean: 0, p99: 0, p999: 0 });
});

test('a difference is in percent and has its sign', () => {
  expect(more(103, 100)).toBe('+3.0%');
  expect(more(97, 100)).toBe('−3.0%');
  expect(more(1, undefined)).toBe('–');
});
