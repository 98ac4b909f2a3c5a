import { expect, test } from 'vitest';
import { envelopesOf } from './recovery-recording';

/** A's hints for B and for C. D has one for B all the time. */
const holding = (counts) => ({
  report: {
    hints: [
      ...counts.map((count, i) => ({ holder: 0, target: i + 1, count })),
      { holder: 3, target: 1, count: 1 },
    ],
  },
});

test.each([
  [[4, 3], [1, 3], 3, 'B3'],
  [[4, 3], [], 7, 'B4 C3'],
  [[4], [], 5, 'B4 ?1'],
  [[4], [], 3, 'B3'],
  [[4, 3], [], 5, '?5'],
  [[], [], 2, '?2'],
  [[4], [], 0, ''],
])(
  'with hints %j, then %j, and %i delivered, the envelopes are “%s”',
  (before, after, delivered, expected) => {
    const envelopes = envelopesOf(holding(before), holding(after), 0, delivered);
    expect(envelopes.map(({ to, count }) => `${'ABCD'[to] ?? '?'}${count}`).join(' ')).toBe(
      expected,
    );
  },
);
