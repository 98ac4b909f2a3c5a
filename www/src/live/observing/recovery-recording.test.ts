import { expect, test } from 'vitest';
import { envelopesOf } from './recovery-recording';

/** A's hints for B and for C. D has one for B all the time. */
const holding = (counts, absent) => ({
  name: (node) => 'ABCD'[node],
  incident: { causes: [...absent].map((node) => ({ nodes: [node], others: [] })) },
  report: {
    hints: [
      ...counts.map((count, i) => ({ holder: 0, target: i + 1, count })),
      { holder: 3, target: 1, count: 1 },
    ],
  },
});

test.each([
  ['BC', [4, 3], [1, 3], 3, 'B3'],
  ['BC', [4, 3], [], 7, 'B4 C3'],
  ['BC', [4], [], 5, 'B4 ?1'],
  ['B', [4], [], 5, 'B5'],
  ['C', [4], [], 5, 'B4 ?1'],
  ['BC', [4, 3], [], 5, '?5'],
  ['BC', [], [], 2, '?2'],
  ['B', [4], [], 0, ''],
])(
  'with %s away, hints %j, then %j, and %i delivered, the envelopes are “%s”',
  (absent, before, after, delivered, expected) => {
    const envelopes = envelopesOf(holding(before, absent), holding(after, absent), 0, delivered);
    expect(envelopes.map(({ to, count }) => `${'ABCD'[to] ?? '?'}${count}`).join(' ')).toBe(
      expected,
    );
  },
);
