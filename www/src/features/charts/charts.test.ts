import { expect, test } from 'vitest';
import { pathOf, scaleOf } from './charts';

test('the scale goes from a power of ten to another', () => {
  expect(scaleOf([12, 340])).toEqual({ low: 0, high: 3 });
  expect(scaleOf([0.4, 2])).toEqual({ low: -1, high: 1 });
});

test('where nothing was answered the line is broken', () => {
  expect(pathOf([10, null, 1, 1], { low: 0, high: 1 })).toBe(
    'M0.00 0.00h25.00M50.00 100.00h25.00L75.00 100.00h25.00',
  );
});
