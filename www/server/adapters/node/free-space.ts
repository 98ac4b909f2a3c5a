/** How much room a disk has left. */

import { statfsSync } from 'node:fs';

/** Returns the bytes that may still be written in `folder`, or `Infinity` if that is not known. */
export function freeBytes(folder: string): number {
  try {
    // Blocks are counted in `frsize`. `bsize` is the preferred size of a write, and can be larger.
    const { blocks, bavail, frsize } = statfsSync(folder);
    // A file system that does not know its size reports no blocks, or an error.
    return blocks > 0 ? bavail * frsize : Infinity;
  } catch {
    return Infinity;
  }
}
