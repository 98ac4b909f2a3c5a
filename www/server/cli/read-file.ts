/** Reads a file that the user names, up to a limit. */

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

export const STANDARD_INPUT = 0;
const PIECE_BYTES = 1 << 16;

/** Returns null if there are more than `bytesMax` bytes. A regular file is then not read at all. */
export function readUpTo(file: string | typeof STANDARD_INPUT, bytesMax: number): Buffer | null {
  const descriptor = file === STANDARD_INPUT ? file : openSync(file, 'r');
  try {
    if (fstatSync(descriptor).size > bytesMax) return null;
    // A pipe or a device does not know its size.
    const pieces: Buffer[] = [];
    const buffer = Buffer.allocUnsafe(PIECE_BYTES);
    for (let total = 0; total <= bytesMax;) {
      const count = readPiece(descriptor, buffer);
      if (count === 0) return Buffer.concat(pieces);
      pieces.push(Buffer.from(buffer.subarray(0, count)));
      total += count;
    }
    return null;
  } finally {
    if (file !== STANDARD_INPUT) closeSync(descriptor);
  }
}

function readPiece(descriptor: number, buffer: Buffer): number {
  try {
    return readSync(descriptor, buffer);
  } catch (error) {
    // Windows reports the end of a pipe as an error.
    if ((error as NodeJS.ErrnoException).code === 'EOF') return 0;
    throw error;
  }
}
