import { expect, test } from 'vitest';
import { workOf } from './progress';

test('real nodes promise no total while ranges move, or a replica cannot be asked', () => {
  const totals = (moving, is_complete) => {
    const repairs = { done: 1, waiting: 2, is_complete };
    const recovery = { hints: [], transferred: 7, repairs, ended_ms: null };
    return workOf({ recovery, health: { hints: 0, outstanding: { moving } } }, true).map(
      (it) => it.total,
    );
  };
  expect([totals(4, true), totals(0, false)]).toEqual([
    [null, 3],
    [7, null],
  ]);
});
