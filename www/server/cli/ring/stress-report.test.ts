import { expect, test } from 'vitest';
import { exitStatusOf, type StressReport } from './stress-report.ts';

const UNSETTLED = { lost: null, failed_but_present: null, unjudged: 'the ring did not settle' };

test.each([
  [{}, 0, 130],
  [{ lost: 1 }, 1, 1],
  [{ failed_but_present: 1 }, 1, 1],
  [{ lost: 2, failed_but_present: 3 }, 1, 1],
  [UNSETTLED, 3, 130],
  [{ unjudged: 'no write was acknowledged' }, 3, 130],
  [{ unjudged: 'no write was acknowledged', failed_but_present: 1 }, 1, 1],
])('a run with %j exits with %i, or with %i after Ctrl+C', (found, whole, interrupted) => {
  const report = { lost: 0, failed_but_present: 0, unjudged: null, ...found } as StressReport;
  expect([exitStatusOf(report, false), exitStatusOf(report, true)]).toEqual([whole, interrupted]);
});
