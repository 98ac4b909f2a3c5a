/** Makes a Node process, or `npm run edge`, the only owner of its data folder. */

import { existsSync } from 'node:fs';
import { lockFolder } from '../adapters/node/lock.ts';
import { makePrivate } from '../adapters/node/private-files.ts';
import { stopBecause } from './ending.ts';

/**
 * Locks the folder, and makes the entries that match `ownNames` private. Returns a function that
 * ends the process if it has lost the lock.
 */
export function ownFolder(host: string, folder: string, ownNames: RegExp): () => void {
  const lock = lockFolder(folder);
  process.once('exit', lock.release);
  makePrivate(folder, ownNames);
  if (!lock.isExclusive) {
    console.error(
      `${host}: this system cannot lock ${folder}. If another container or machine starts a node ` +
        'in it, this one stops',
    );
  }
  return () => {
    if (lock.isHeld()) return;
    if (!existsSync(folder)) {
      const advice = 'Restore the folder, or start again without its data';
      stopBecause(host, `its folder ${folder} was deleted or moved. ${advice}`);
    }
    const cause = 'its lock was deleted, or taken over by another process';
    stopBecause(host, `it no longer owns ${folder}: ${cause}`);
  };
}
