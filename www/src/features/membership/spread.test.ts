import { expect, test } from 'vitest';
import type { LogEvent } from '../../engine/types';
import { expected, spreadOf } from './spread';

const knows = (node: number, at_ms: number, peer = 5, kind = 'joined') =>
  ({ kind, node, peer, at_ms }) as LogEvent;

test('the newest news alone is followed, from the first who knew', () => {
  const marks = [
    knows(0, 100, 4),
    knows(0, 2_000),
    knows(1, 2_500),
    knows(1, 2_900),
    knows(2, 4_000),
  ];
  const news = spreadOf(marks, 1_000, (node) => 'ABCDEF'[node] ?? '?');
  expect(news).toEqual({ what: 'F has joined', about: 5, rounds: [0, 0.5, 2] });
  expect(spreadOf([], 1_000, String)).toBeNull();
});

/** Simulated with nodes that act one after another: 2.27 rounds for 10 nodes, 4.50 for 100. */
test('theory has all but one node informed when simulations have all', () => {
  expect(expected(10, 2.27)).toBeGreaterThan(9);
  expect(expected(100, 4.5)).toBeGreaterThan(98.5);
  expect(expected(100, 0)).toBe(1);
});
