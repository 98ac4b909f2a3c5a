import { statfsSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { freeBytes } from './free-space';
import { JournalFile } from './journal-file';

vi.mock('node:fs', async (original) => ({ ...(await original()), statfsSync: vi.fn() }));

const disk = (stats: object) => vi.mocked(statfsSync).mockReturnValue(stats as never);

test('a mount that prefers writes of 1 MiB has the room of its 4 KiB blocks', () => {
  disk({ blocks: 1e6, bavail: 256, bsize: 1 << 20, frsize: 4_096 });
  expect(freeBytes('.')).toBe(1 << 20);
  expect(new JournalFile('.').isFull()).toBe(true);
});

test('a file system that does not know its size is not full', () => {
  disk({ blocks: 0, bavail: 0, bsize: 4_096, frsize: 4_096 });
  expect(new JournalFile('.').isFull()).toBe(false);
});
