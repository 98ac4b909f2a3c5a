/**
 * A journal of two files of the origin's private file system, of which one is in force: the one
 * with the higher generation in a whole head. A new journal is written beside the old one and gets
 * its head last, so that at every moment one of the two is whole.
 */

import { SCRUB_BYTES } from '../../../shared/host/scrubber';
import type { Journal, Journals } from './journal';
import { withReserve } from './reserve';

const FOLDER = 'dynamo';
const MAGIC = 0x44594e4a;
const HEAD_BYTES = 12;
/** The handles of a tab that was killed are given back by the browser, not at once. */
const OPEN_TRIES = 50;
const OPEN_PAUSE_MS = 100;

export function opfsJournals(root: FileSystemDirectoryHandle): Journals {
  const folder = async (ring: string, create: boolean) => {
    const all = await root.getDirectoryHandle(FOLDER, { create });
    return all.getDirectoryHandle(ring, { create });
  };
  return {
    kind: 'opfs',
    async nodes(ring) {
      const home = await folder(ring, false).catch(unlessMissing);
      const names: string[] = [];
      for await (const name of home?.keys() ?? []) names.push(name);
      return names;
    },
    async open(ring, node) {
      const home = await (await folder(ring, true)).getDirectoryHandle(node, { create: true });
      const files = [await openFile(home, '0'), await openFile(home, '1')] as const;
      try {
        return withReserve(openJournal(...files), (bytes) => resizeReserve(home, bytes));
      } catch (error) {
        for (const file of files) file.close();
        throw error;
      }
    },
    async remove(ring, node) {
      const home = await folder(ring, true);
      await whenReleased(() => home.removeEntry(node, { recursive: true }).catch(unlessMissing));
    },
  };
}

const isMissing = (error: unknown): boolean =>
  error instanceof DOMException && error.name === 'NotFoundError';

async function openFile(home: FileSystemDirectoryHandle, name: string): Promise<SyncFile> {
  const file = await home.getFileHandle(name, { create: true });
  return whenReleased(() => file.createSyncAccessHandle());
}

async function resizeReserve(home: FileSystemDirectoryHandle, bytes: number): Promise<void> {
  const file = await openFile(home, 'reserve');
  try {
    file.truncate(bytes);
  } finally {
    file.close();
  }
}

function unlessMissing(error: unknown): undefined {
  if (!isMissing(error)) throw error;
}

/** Retries `work` until the browser has released the files of a terminated worker. */
async function whenReleased<T>(work: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries++) {
    try {
      return await work();
    } catch (error) {
      if (tries === OPEN_TRIES) throw error;
      await new Promise((wait) => setTimeout(wait, OPEN_PAUSE_MS));
    }
  }
}

/** What of a synchronous access handle is used here. */
export type SyncFile = Pick<
  FileSystemSyncAccessHandle,
  'read' | 'write' | 'flush' | 'truncate' | 'getSize' | 'close'
>;

export function openJournal(first: SyncFile, second: SyncFile): Journal {
  const generations = [generationOf(first), generationOf(second)] as const;
  let [live, spare] = generations[1] > generations[0] ? [second, first] : [first, second];
  let generation = Math.max(...generations);
  if (generation === 0) {
    // The first head is written before anything else: what has more than a head has lost it.
    const length = Math.max(live.getSize(), spare.getSize());
    if (length > HEAD_BYTES) {
      throw new Error(`the journal is damaged: ${length} bytes without a complete header`);
    }
    generation = 1;
    live.truncate(0);
    writeHead(live, generation);
  }
  // What the other file still has is older, or was not finished.
  spare.truncate(0);
  let end = live.getSize();
  const bytes = new Uint8Array(end - HEAD_BYTES);
  readAll(live, bytes, HEAD_BYTES);
  return {
    bytes,
    *chunks() {
      if (generationOf(live) !== generation) return;
      const buffer = new Uint8Array(SCRUB_BYTES);
      for (let at = HEAD_BYTES; at < end; at += buffer.length) {
        yield buffer.subarray(0, live.read(buffer, { at }));
      }
    },
    cut(length) {
      end = HEAD_BYTES + length;
      live.truncate(end);
      live.flush();
    },
    append(more) {
      writeAll(live, more, end);
      // What is written and not flushed must not be taken for durable by whoever opens it next.
      orCut(live, end, () => live.flush());
      end += more.length;
    },
    replace(whole) {
      spare.truncate(0);
      writeAll(spare, whole, HEAD_BYTES);
      spare.flush();
      generation += 1;
      orCut(spare, 0, () => writeHead(spare, generation));
      [live, spare] = [spare, live];
      end = HEAD_BYTES + whole.length;
      spare.truncate(0);
    },
    close() {
      live.close();
      spare.close();
    },
  };
}

function readAll(file: SyncFile, into: Uint8Array, at: number): void {
  const read = file.read(into as Uint8Array<ArrayBuffer>, { at });
  if (read === into.length) return;
  throw new Error(`only ${read} of ${into.length} bytes of the journal could be read`);
}

function orCut(file: SyncFile, length: number, work: () => void): void {
  try {
    work();
  } catch (error) {
    file.truncate(length);
    throw error;
  }
}

/** Writes may be short, as when there is no more room. */
function writeAll(file: SyncFile, bytes: Uint8Array, at: number): void {
  const written = file.write(bytes as Uint8Array<ArrayBuffer>, { at });
  if (written === bytes.length) return;
  // What is half there must not be taken for an entry's beginning by the next one.
  file.truncate(at);
  const message = `not all of ${bytes.length} bytes could be written`;
  throw new DOMException(message, 'QuotaExceededError');
}

function writeHead(file: SyncFile, generation: number): void {
  const head = new DataView(new ArrayBuffer(HEAD_BYTES));
  head.setUint32(0, MAGIC);
  head.setUint32(4, generation);
  head.setUint32(8, ~generation >>> 0);
  writeAll(file, new Uint8Array(head.buffer), 0);
  file.flush();
}

/** 0 when the head is not whole. */
function generationOf(file: SyncFile): number {
  if (file.getSize() < HEAD_BYTES) return 0;
  const bytes = new Uint8Array(HEAD_BYTES);
  readAll(file, bytes, 0);
  const head = new DataView(bytes.buffer);
  if (head.getUint32(0) !== MAGIC) return 0;
  const generation = head.getUint32(4);
  return head.getUint32(8) === ~generation >>> 0 ? generation : 0;
}
