// A disk of its own for one folder, which can be filled to its last byte.

import { spawnSync } from 'node:child_process';
import { closeSync, mkdirSync, openSync, unlinkSync, writeSync } from 'node:fs';

const SIZE_MIB = 800;
const PIECE = Buffer.alloc(1 << 20, 1);

/** Only root may give a folder a disk; without one `isThere` is false, and `log` hears why. */
export class SmallDisk {
  constructor(t, folder, log) {
    mkdirSync(folder, { recursive: true });
    const how = ['-t', 'tmpfs', '-o', `size=${SIZE_MIB}m`, 'none', folder];
    const { status, stderr, error } = spawnSync('mount', how, { encoding: 'utf8' });
    this.isThere = status === 0;
    this.filler = `${folder}/filler`;
    if (this.isThere) t.after(() => void spawnSync('umount', ['-l', folder]));
    else log(`no disk will be full: ${(error?.message ?? stderr).trim()}`);
  }

  fill() {
    const file = openSync(this.filler, 'w');
    try {
      for (;;) writeSync(file, PIECE);
    } catch (thrown) {
      if (thrown.code !== 'ENOSPC') throw thrown;
    } finally {
      closeSync(file);
    }
  }

  free() {
    unlinkSync(this.filler);
  }
}
