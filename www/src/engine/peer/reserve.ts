/**
 * Keeps a node working when the browser's quota runs out. A browser does not say how much is left,
 * so an empty file holds a part of the quota in reserve. Without that reserve, the node counts as
 * full and refuses puts. Its deletes and compactions use the space that the reserve has released.
 */

import type { Journal } from './journal';

/** For deletes and writes under way. A compaction needs up to half of the journal besides. */
const SPARE_BYTES = 2 << 20;
/** The reserve grows by this much at a time. */
const STEP_BYTES = 1 << 20;
/** A full node waits this long before it tries to get its reserve back. */
const RETRY_MS = 2_000;

/**
 * `journal` must be unchanged after a failed write. `resize` sets the size of the reserve's file,
 * and closes it: Chromium counts an open file with the largest size that it has had.
 */
export function withReserve(journal: Journal, resize: (bytes: number) => Promise<void>): Journal {
  let length = journal.bytes.length;
  let reserved = 0;
  /** When the reserve was released, or could not grow. Null while the node has room. */
  let fullAt: number | null = null;
  let resizing: Promise<void> | null = null;

  const reserve = async (bytes: number): Promise<void> => {
    try {
      await resize(bytes);
      [reserved, fullAt] = [bytes, null];
    } catch (error) {
      // Any other error is left for the journal's own writes to report.
      if (isOutOfSpace(error)) fullAt = performance.now();
      else reserved = bytes;
    }
    resizing = null;
  };
  const release = async (): Promise<void> => {
    await resizing;
    [reserved, fullAt] = [0, performance.now()];
    await resize(0);
  };
  const write = (work: () => void | Promise<void>): void | Promise<void> => {
    try {
      return work();
    } catch (error) {
      if (!isOutOfSpace(error)) throw error;
      return release().then(work);
    }
  };
  return {
    ...journal,
    append(bytes) {
      length += bytes.length;
      return write(() => journal.append(bytes));
    },
    replace(whole) {
      length = whole.length;
      return write(() => journal.replace(whole));
    },
    isFull() {
      const wanted = STEP_BYTES * Math.round((length / 2 + SPARE_BYTES) / STEP_BYTES);
      const isDue = fullAt === null ? wanted !== reserved : performance.now() > fullAt + RETRY_MS;
      if (isDue) resizing ??= reserve(wanted);
      return fullAt !== null;
    },
  };
}

const isOutOfSpace = (error: unknown): boolean => (error as Error).name === 'QuotaExceededError';
