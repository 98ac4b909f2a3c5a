import { expect, test } from 'vitest';
import { openJournal, type SyncFile } from './opfs';
import { withReserve } from './reserve';

const MIB = 2 ** 20;

/** Returns a journal whose files share a quota. They keep only their sizes. */
function journalWithin(quota: { bytes: number }) {
  const sizes = [0, 0, 0];
  const [first, second, reserve] = sizes.map((_, i) => {
    const truncate = (size: number): void => {
      const total = sizes.reduce((sum, one) => sum + one) - (sizes[i] ?? 0) + size;
      if (total > quota.bytes) throw new DOMException('no space', 'QuotaExceededError');
      sizes[i] = size;
    };
    const write = ({ length }: Uint8Array, { at = 0 }): number => {
      truncate(Math.max(sizes[i] ?? 0, at + length));
      return length;
    };
    const file = { truncate, write, read: () => 0, getSize: () => sizes[i], flush() {} };
    return file as unknown as SyncFile;
  }) as [SyncFile, SyncFile, SyncFile];
  return withReserve(openJournal(first, second), reserve);
}

test.each([4, 9, 40])(
  'within %i MiB, a full journal still takes deletes and a compaction',
  (mib) => {
    const quota = { bytes: mib * MIB };
    const journal = journalWithin(quota);
    let length = 0;
    for (; !journal.isFull?.(); length += 100_000) journal.append(new Uint8Array(100_000));
    expect(length).toBeGreaterThan((quota.bytes - 2.5 * MIB) / 1.5);
    for (let i = 0; i < 1_000; i++) journal.append(new Uint8Array(1_000));
    expect(journal.isFull?.()).toBe(true);
    journal.replace(new Uint8Array(Math.floor(length / 2)));
    expect(journal.isFull?.()).toBe(false);
  },
);

test('a journal is full no longer when other sites or rings make room', () => {
  const quota = { bytes: MIB };
  const journal = journalWithin(quota);
  expect(journal.isFull?.()).toBe(true);
  quota.bytes = 3 * MIB;
  expect(journal.isFull?.()).toBe(false);
});
