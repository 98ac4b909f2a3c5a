import { expect, test } from 'vitest';
import type { FullNode } from './generated/api.ts';
import { fullText } from './refusal-text.ts';

test('full nodes are grouped by cause, and an unknown cause is not blamed on the disk', () => {
  const causes: FullNode[] = [
    { id: 1, name: 'A', cause: 'limit', limit_mib: 16, deleting_helps: true },
    { id: 2, name: 'B', cause: 'limit', limit_mib: 512, deleting_helps: true },
    { id: 3, name: 'C', cause: 'limit', limit_mib: 16, deleting_helps: true },
    { id: 4, name: 'D', cause: 'low-space', limit_mib: null, deleting_helps: true },
  ];
  const groups = fullText([...'ABCDE'], causes).split('. Also, ');
  expect(groups.map((text) => text.split(';')[0])).toEqual([
    'A and C are full, at the storage limit of 16 MiB',
    'B is full, at the storage limit of 512 MiB',
    'the disk of D is full',
    'E is full',
  ]);
});

test.each(['limit', 'low-space'] as const)(
  '%s: deleting is advised only where it helps',
  (cause) => {
    const causes: FullNode[] = [
      { id: 1, name: 'A', cause, limit_mib: 16, deleting_helps: true },
      { id: 2, name: 'B', cause, limit_mib: 16, deleting_helps: false },
    ];
    const [large, small] = fullText(['A', 'B'], causes).split('. Also, ');
    expect(large).toContain('delete some keys');
    expect(small).not.toContain('delete');
    expect(small).toMatch(/(raise the limit|free space).*copy the data into a new ring/);
  },
);
