import { expect, test } from 'vitest';
import type { Flight } from '../observing/replay';
import { Waits } from './hold-waits';

const [A, B, C] = [1, 2, 3];

const flight = (role: Flight['role'], from: number, to: number, isLost = false): Flight => ({
  id: 0,
  sentAt: 0,
  hintFor: null,
  kind: 0,
  role,
  from,
  to,
  isLost,
});

test('a node still waits for a replica whose response was lost', () => {
  const waits = new Waits();
  waits.onLanded([flight('read', A, B), flight('read', A, C)]);
  waits.onLanded([flight('response', B, A, true), flight('response', C, A)]);
  expect(waits.endedBy([])).toEqual({ for: 'response', node: A, others: [B] });
});
