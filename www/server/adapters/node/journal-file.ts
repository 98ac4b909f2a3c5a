/** A journal in a folder of its own: one file that grows, and now and then is written anew. */

import { constants, fstatSync, type Stats, statSync, writeSync } from 'node:fs';
import { copyFile, type FileHandle, link, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Journal } from '../../../shared/host/peerhost.ts';
import { CleanStopNote } from './clean-stop.ts';
import { alignedBuffer, isBadSector, readAroundBadSectors, readDirectly } from './disk-reads.ts';
import { makeFolder, syncFolder } from './durable.ts';
import { freeBytes } from './free-space.ts';
import { renameWithRetries } from './rename.mjs';

/** What people keep in a ring is for its owner's eyes. */
const OWN = 0o600;

/** Beside what writing the journal anew takes: for deletes, and for what is under way. */
const SPARE_BYTES = 8 << 20;

/** Of a file's handle, what a journal asks for. */
export type Opened = Pick<
  FileHandle,
  'close' | 'datasync' | 'fd' | 'read' | 'readFile' | 'sync' | 'truncate' | 'write'
>;
type Open = (path: string, flags: string | number, mode: number) => Promise<Opened>;

/** Gets the reason why the file is no longer this node's journal. It must not return. */
type OnLost = (cause: string) => never;

const throwLost: OnLost = (cause) => {
  throw new Error(cause);
};

export class JournalFile implements Journal {
  readonly cleanStop: CleanStopNote;
  readonly #folder: string;
  readonly #path: string;
  /** Where a new journal lies until it is whole. */
  readonly #beside: string;
  readonly #open: Open;
  readonly #checkOwner: () => void;
  readonly #onLost: OnLost;
  #file: Opened | null = null;
  #inode = 0;
  #chunk: Uint8Array | undefined;
  /** The operations in progress, during which the file's name and length may be changing. */
  #operations = 0;
  /** Durable bytes. */
  #length = 0;
  /**
   * A flush has failed. The system may take its bytes for written from then on, and the next flush
   * would say that all is well: only what was durable before counts, and it goes into a new file.
   */
  #isDoubtful = false;

  /** `checkOwner` must not return once another process may have the folder. */
  constructor(
    folder: string,
    opener: Open = open,
    checkOwner: () => void = () => undefined,
    onLost = throwLost,
  ) {
    this.#onLost = onLost;
    this.#checkOwner = checkOwner;
    this.#folder = folder;
    this.#path = join(folder, 'journal');
    this.#beside = `${this.#path}.new`;
    this.#open = opener;
    this.cleanStop = new CleanStopNote(folder);
  }

  /**
   * Calls `onLost` if another program has deleted, replaced or resized the file. The check is
   * synchronous, so a file system that blocks even `stat` blocks the whole process.
   */
  check(): void {
    if (!this.#file || this.#operations > 0) return;
    const named = statSync(this.#path, { throwIfNoEntry: false });
    if (!named) this.#onLost('its journal was deleted');
    if (this.#isResized(named) || named.ino !== this.#inode) {
      this.#onLost('its journal was replaced');
    }
  }

  #isResized({ size }: Stats): boolean {
    return size !== this.#length && !this.#isDoubtful;
  }

  /** Throws or exits unless this process still has the folder and the file. */
  #checkAll(): void {
    this.#checkOwner();
    this.check();
  }

  async #operate<T>(operation: () => Promise<T>): Promise<T> {
    this.#operations += 1;
    try {
      return await operation();
    } finally {
      this.#operations -= 1;
    }
  }

  #use(file: Opened): Opened {
    this.#file = file;
    this.#inode = fstatSync(file.fd).ino;
    return file;
  }

  load(): Promise<Uint8Array> {
    return this.#operate(() => this.#load());
  }

  async #load(): Promise<Uint8Array> {
    this.#checkOwner();
    // Half a new journal, left by a kill or a full disk, would keep the disk full.
    await rm(this.#beside, { force: true });
    if (this.#isDoubtful) return this.#rescued();
    await this.#file?.close();
    makeFolder(this.#folder);
    const file = this.#use(await this.#open(this.#path, constants.O_RDWR | constants.O_CREAT, OWN));
    syncFolder(this.#folder);
    // A process that was killed may have left bytes that are in the system's memory only.
    await file.datasync();
    const bytes = await file.readFile().catch((error: unknown) => {
      if (!isBadSector(error)) throw error;
      return readAroundBadSectors(file, fstatSync(file.fd).size);
    });
    this.#length = bytes.length;
    return bytes;
  }

  /** Each chunk overwrites the one before. The file is closed only while it is being replaced. */
  async *chunks(): AsyncGenerator<Uint8Array> {
    this.#chunk ??= alignedBuffer();
    const buffer = this.#chunk;
    const open = (flags: number) => this.#open(this.#path, flags, OWN);
    try {
      for (let at = 0; ;) {
        const length =
          (await readDirectly(open, buffer, at)) ??
          (await this.#file?.read(buffer, 0, buffer.length, at))?.bytesRead;
        if (!length) return;
        yield buffer.subarray(0, length);
        at += length;
      }
    } catch (error) {
      if (!isBadSector(error)) throw error;
    }
  }

  async #rescued(): Promise<Uint8Array> {
    const bytes = await readAll(await this.#reopen(), this.#length);
    await this.#replace(bytes);
    return bytes;
  }

  cut(length: number): Promise<void> {
    return this.#operate(async () => {
      this.#checkOwner();
      this.#length = length;
      await this.#opened().truncate(length);
      await this.#flushed(this.#opened().sync());
    });
  }

  /** A process that takes the folder after the last checks reads the journal with these bytes. */
  async append(bytes: Uint8Array, replace: boolean): Promise<void> {
    // Extending a file of the expected length overwrites nothing, and that is cheap to check.
    if (replace || this.#isResized(fstatSync(this.#opened().fd))) this.#checkAll();
    if (!replace) this.cleanStop.delete();
    await this.#operate(() => (replace ? this.#replace(bytes) : this.#extend(bytes)));
    this.#checkAll();
    // Until a short journal has been replaced, only the note shows that it is damaged.
    if (replace) this.cleanStop.delete();
  }

  async #extend(bytes: Uint8Array): Promise<void> {
    const file = this.#opened();
    try {
      writeNow(file, bytes, this.#length);
      await this.#flushed(file.datasync());
    } catch (thrown) {
      // Should this process end now, the next one finds nothing that was not durable.
      await this.#flushed(file.truncate(this.#length)).catch(() => undefined);
      throw thrown;
    }
    this.#length += bytes.length;
    // A repeated append has written all doubtful bytes again.
    this.#isDoubtful = false;
  }

  /** A journal is written anew when it is twice as long as what it holds: so much room it needs. */
  isFull(): boolean {
    return freeBytes(this.#folder) < this.#length / 2 + SPARE_BYTES;
  }

  isOutOfSpace(error: unknown): boolean {
    return ['ENOSPC', 'EDQUOT'].includes((error as NodeJS.ErrnoException).code ?? '');
  }

  /** A second name takes no room. Only the newest is kept, so that a bad disk does not fill up. */
  async setAside(): Promise<string> {
    const aside = `${this.#path}.damaged`;
    await rm(aside, { force: true });
    // exFAT and some network file systems have no hard links.
    await link(this.#path, aside).catch(() => copyFile(this.#path, aside));
    return aside;
  }

  async #flushed(flush: Promise<void>): Promise<void> {
    await flush.catch((thrown: unknown) => {
      this.#isDoubtful = true;
      throw thrown;
    });
  }

  async close(): Promise<void> {
    const file = this.#file;
    this.#file = null;
    await file?.close();
  }

  /** Whoever looks, at whatever moment, finds the old journal or the new one, whole. */
  async #replace(bytes: Uint8Array): Promise<void> {
    // Each attempt would fill the disk for every other program.
    if (freeBytes(this.#folder) < bytes.length) {
      const message = `compacting the journal needs ${bytes.length} free bytes`;
      throw Object.assign(new Error(message), { code: 'ENOSPC' });
    }
    const fresh = await this.#open(this.#beside, 'w+', OWN);
    try {
      await writeAll(fresh, bytes, 0);
      await fresh.sync();
      // Windows refuses to rename over an open file.
      await this.close();
      this.#checkOwner();
      await renameWithRetries(this.#beside, this.#path);
    } catch (thrown) {
      await fresh.close().catch(() => undefined);
      await rm(this.#beside, { force: true }).catch(() => undefined);
      // If this fails too, the next `load` opens the journal.
      await this.#reopen().catch(() => undefined);
      throw thrown;
    }
    this.#use(fresh);
    this.#length = bytes.length;
    // Until its folder is durable, the name may lead back to the old file.
    this.#isDoubtful = true;
    syncFolder(this.#folder);
    // Windows cannot flush a folder. Flushing the file also flushes its name there.
    // That has not been tested against a power failure.
    if (process.platform === 'win32') await fresh.sync();
    this.#isDoubtful = false;
  }

  async #reopen(): Promise<Opened> {
    return this.#file ?? this.#use(await this.#open(this.#path, 'r+', OWN));
  }

  #opened(): Opened {
    if (this.#file) return this.#file;
    throw new Error('the journal is not open');
  }
}

async function readAll(file: Opened, length: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(length);
  for (let done = 0; done < length;) {
    const { bytesRead } = await file.read(bytes, done, length - done, done);
    if (bytesRead === 0) throw new Error(`only ${done} of ${length} bytes can be read`);
    done += bytesRead;
  }
  return bytes;
}

/**
 * Into the system's memory, which takes less time than to have another thread do it. An append is
 * a few MiB long at most.
 */
function writeNow({ fd }: Opened, bytes: Uint8Array, at: number): void {
  for (let done = 0; done < bytes.length;) {
    done += writeSync(fd, bytes, done, bytes.length - done, at + done);
  }
}

async function writeAll(file: Opened, bytes: Uint8Array, at: number): Promise<void> {
  for (let done = 0; done < bytes.length;) {
    const { bytesWritten } = await file.write(bytes, done, bytes.length - done, at + done);
    done += bytesWritten;
  }
}
