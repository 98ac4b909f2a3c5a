import { expect, test } from 'vitest';
import { hintsFor, workOf } from './progress';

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

test('a dropped hint stays in the total of the node that it was for', () => {
  const hints = [
    { target: 4, delivered: 5, waiting: 2, dropped: 3 },
    { target: 9, delivered: 1, waiting: 0, dropped: 0 },
  ];
  const counts = hintsFor({ recovery: { hints } }, (node) => node === 4);
  expect(counts).toEqual({ kind: 'hints', done: 5, total: 10, dropped: 3 });
});
