/** A node's journal in this browser: what was acknowledged is in here before the answer leaves. */

import type { Chunks } from '../../../shared/host/scrubber';
import { indexedJournals } from './indexed';
import { opfsJournals } from './opfs';

export interface Journal {
  /** All of it, from the beginning. */
  bytes: Uint8Array;
  /** Reads what is stored now. */
  chunks(): Chunks;
  /** Cuts off what a node found to be no entry: the end of an append that was not finished. */
  cut(length: number): void | Promise<void>;
  /** Durable when it returns, or when its promise is fulfilled. */
  append(bytes: Uint8Array): void | Promise<void>;
  /** The journal is these bytes and nothing else, from one moment to the next. */
  replace(bytes: Uint8Array): void | Promise<void>;
  /** Whether further appends may exceed the browser's quota. */
  isFull?(): boolean;
  close(): void;
}

export interface Journals {
  kind: 'opfs' | 'indexeddb';
  /** The nodes of a ring that have a journal here. */
  nodes(ring: string): Promise<string[]>;
  open(ring: string, node: string): Promise<Journal>;
  remove(ring: string, node: string): Promise<void>;
}

const ROOT_TRIES = 3;
const ROOT_PAUSE_MS = 100;

/** Returns the store that `RingStore` chose. If it fails, the other one is never used instead. */
export async function journals(without: readonly string[]): Promise<Journals> {
  return without.includes('opfs') ? indexedJournals() : opfsJournals(await opfsRoot());
}

/** Whether this worker has the interface of OPFS. Opening it may still fail. */
export const hasOpfs = (): boolean =>
  'FileSystemFileHandle' in self &&
  'createSyncAccessHandle' in FileSystemFileHandle.prototype &&
  navigator.storage?.getDirectory !== undefined;

/** The call can fail for a moment when memory or storage is short. */
async function opfsRoot(): Promise<FileSystemDirectoryHandle> {
  for (let tries = 1; ; tries++) {
    try {
      return await navigator.storage.getDirectory();
    } catch (error) {
      if (tries === ROOT_TRIES) throw error;
      await new Promise((wait) => setTimeout(wait, ROOT_PAUSE_MS));
    }
  }
}
