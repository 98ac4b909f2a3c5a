import { expect, test } from 'vitest';
import { KIND } from '../observing/recorder';
import type { Flight } from '../observing/replay';
import { Waits } from './hold-waits';

const [A, B, C] = [1, 2, 3];

const flight = (kind: number, from: number, to: number, isLost = false): Flight => ({
  id: 0,
  sentAt: 0,
  hintFor: null,
  kind,
  from,
  to,
  isLost,
});

test('a node still waits for a replica whose response was lost', () => {
  const waits = new Waits();
  waits.onLanded([flight(KIND.get, A, B), flight(KIND.get, A, C)]);
  waits.onLanded([flight(KIND.found, B, A, true), flight(KIND.found, C, A)]);
  expect(waits.endedBy([])).toEqual({ for: 'response', node: A, others: [B] });
});
