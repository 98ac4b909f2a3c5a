/** Folders and small files that are there after the power was lost. */

import { closeSync, fsyncSync, mkdirSync, openSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { renameWithRetriesSync } from './rename.mjs';

/** A file's name is durable when its folder is. Windows cannot flush a folder. */
export function syncFolder(folder: string): void {
  if (process.platform === 'win32') return;
  const handle = openSync(folder, 'r');
  try {
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
}

/** Makes a folder and those above it that are missing, each private to its owner. */
export function makeFolder(folder: string): void {
  const first = mkdirSync(folder, { recursive: true, mode: 0o700 });
  if (first === undefined) return;
  // Windows reports `first` with a \\?\ prefix, which no ancestor equals: stop at the root too.
  const existing = dirname(resolve(first));
  for (let path = resolve(folder); path !== existing && path !== dirname(path);) {
    path = dirname(path);
    syncFolder(path);
  }
}

/** Whoever looks, at whatever moment, finds what was there before or all of `text`. */
export function writeWhole(file: string, text: string, mode: number): void {
  const beside = `${file}.${process.pid}`;
  const handle = openSync(beside, 'w', mode);
  try {
    writeFileSync(handle, text);
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
  renameWithRetriesSync(beside, file);
  syncFolder(dirname(file));
}
