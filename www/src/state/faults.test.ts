import { expect, test } from 'vitest';
import { ALL_FAULTS, controlsFor } from './faults';

test.each([
  [{ state: 'up' }, 'Kill E, Lose the disk, Isolate, Slow down, Set its clock back'],
  [{ state: 'up', others: [], isSlow: true, isSkewed: true }, 'Kill E, Lose the disk, Speed E up'],
  [
    { state: 'up', isIsolated: true, isOneSide: true },
    'Kill E, Lose the disk, Reconnect E, Slow down, Set its clock back',
  ],
  [{ state: 'paused' }, 'Kill E, Resume E, Lose the disk'],
  [{ state: 'crashed' }, 'Restart E, Lose the disk'],
  [{ state: 'unknown' }, ''],
])('the menu of a node that is %o', (condition, expected) => {
  const controls = controlsFor(ALL_FAULTS, { others: ['A'], ...condition });
  expect(controls.map(({ label }) => label('E')).join(', ')).toBe(expected);
});
