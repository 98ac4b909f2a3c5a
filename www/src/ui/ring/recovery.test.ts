import { expect, test } from 'vitest';
import { merged, type Routed } from './recovery';

/** A flight along a horizontal line of 100 pixels, which takes 100 ms. */
const routed = (from: number, to: number, y: number, to_ms: number, count: number): Routed => ({
  curve: { a: { x: 0, y }, c: { x: 50, y }, b: { x: 100, y } },
  flight: { work: 'handoff', from, to, count, from_ms: to_ms - 100, to_ms },
});

test('envelopes merge on one route, and where they meet on their way to the same node', () => {
  const all = [
    routed(0, 4, 0, 190, 1),
    routed(0, 4, 0, 110, 2),
    routed(1, 4, 10, 115, 4),
    routed(2, 4, 60, 120, 8),
    routed(3, 5, 0, 125, 16),
  ];
  const envelopes = merged(all, 100, 20).map(({ flight }) => [flight.to_ms, flight.count]);
  expect(envelopes).toEqual([
    [110, 7],
    [120, 8],
    [125, 16],
  ]);
  expect(all[1]?.flight.count).toBe(2);
});
