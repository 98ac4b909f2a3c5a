import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { withReserve } from './reserve';

const MIB = 2 ** 20;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Returns a journal that shares a quota with its reserve. Both keep only their sizes. */
function journalWithin(quota: { bytes: number }) {
  let [length, reserved] = [0, 0];
  const need = (bytes: number): void => {
    if (bytes > quota.bytes) throw new DOMException('no space', 'QuotaExceededError');
  };
  const plain = {
    bytes: new Uint8Array(),
    chunks: () => [],
    cut() {},
    close() {},
    append(bytes: Uint8Array) {
      need(length + reserved + bytes.length);
      length += bytes.length;
    },
    replace(whole: Uint8Array) {
      need(length + reserved + whole.length);
      length = whole.length;
    },
  };
  const journal = withReserve(plain, async (bytes) => {
    need(length + bytes);
    reserved = bytes;
  });
  const isFullAfter = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms);
    journal.isFull?.();
    await vi.advanceTimersByTimeAsync(0);
    return journal.isFull?.();
  };
  return { journal, isFullAfter };
}

test.each([4, 9, 40])('in %i MiB, a full journal takes deletes and a compaction', async (mib) => {
  const { journal, isFullAfter } = journalWithin({ bytes: mib * MIB });
  let length = 0;
  for (; !(await isFullAfter(1)); length += 100_000) await journal.append(new Uint8Array(100_000));
  expect(length).toBeGreaterThan(((mib - 3) * MIB) / 1.5);
  for (let i = 0; i < 1_000; i++) await journal.append(new Uint8Array(1_000));
  expect(await isFullAfter(3_000)).toBe(true);
  await journal.replace(new Uint8Array(Math.floor(length / 2)));
  expect(await isFullAfter(3_000)).toBe(false);
});

test('a journal is full no longer when other rings make room', async () => {
  const quota = { bytes: MIB };
  const { isFullAfter } = journalWithin(quota);
  expect(await isFullAfter(0)).toBe(true);
  quota.bytes = 3 * MIB;
  expect([await isFullAfter(1_000), await isFullAfter(2_000)]).toEqual([true, false]);
});
