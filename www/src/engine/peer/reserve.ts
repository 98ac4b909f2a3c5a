/**
 * Keeps a node working when the browser's quota runs out. A browser does not say how much is left,
 * so an empty file holds a part of the quota in reserve. When the file cannot grow, the node counts
 * as full and refuses puts. Its deletes and compactions then use the reserve.
 */

import type { Journal } from './journal';
import type { SyncFile } from './opfs';

/** For deletes and writes under way. A compaction needs up to half of the journal besides. */
const SPARE_BYTES = 2 << 20;
/** The reserve grows by this much at a time. */
const STEP_BYTES = 256 << 10;

/** `journal` must write synchronously, and be unchanged after a failure. */
export function withReserve(journal: Journal, file: SyncFile): Journal {
  let length = journal.bytes.length;
  let reserved = file.getSize();
  const resize = (size: number): void => {
    file.truncate(size);
    reserved = size;
  };
  /** Other nodes share the quota, so no more is released than the write needs. */
  const write = (bytes: number, work: () => unknown): void => {
    try {
      work();
    } catch (error) {
      if (reserved === 0 || !isOutOfSpace(error)) throw error;
      resize(Math.max(0, reserved - bytes));
      work();
    }
  };
  return {
    bytes: journal.bytes,
    cut(kept) {
      length = kept;
      return journal.cut(kept);
    },
    append(bytes) {
      write(bytes.length, () => journal.append(bytes));
      length += bytes.length;
    },
    replace(whole) {
      write(whole.length + STEP_BYTES, () => journal.replace(whole));
      length = whole.length;
    },
    isFull() {
      const wanted = STEP_BYTES * Math.ceil((length / 2 + SPARE_BYTES) / STEP_BYTES);
      try {
        if (wanted !== reserved) resize(wanted);
        return false;
      } catch (error) {
        return isOutOfSpace(error);
      }
    },
    close() {
      file.close();
      journal.close();
    },
  };
}

const isOutOfSpace = (error: unknown): boolean => (error as Error).name === 'QuotaExceededError';
