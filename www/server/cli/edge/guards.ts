/** Gives the edge ring the guards of a Node process. */

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { initSync, Peer } from '../../../pkg/dynamo_peer.js';
import { freeBytes } from '../../adapters/node/free-space.ts';
import { readModule } from '../../adapters/node/modules.ts';
import { stopBecause } from '../ending.ts';
import { BadFlag } from '../flags.ts';

/** Room for the largest value on several replicas. */
const SPARE_BYTES = 8 << 20;

/** Throws if a node would refuse these zones, of which there is one for each node. */
export function checkZones(nodes: string[], zones: string[]): void {
  initSync({ module: readModule('dynamo_peer') });
  const options = { ring: 'check', secret: '0'.repeat(32), name: nodes[0], founder_zones: zones };
  try {
    Peer.withFounders(JSON.stringify(options), new Uint8Array(), nodes).free();
  } catch (error) {
    throw new BadFlag((error as Error).message.replace(/^zones?:/, '--zones:'));
  }
}

/** Ends the process if the disk is full. workerd would only reset its objects, again and again. */
export function checkSpace(host: string, folder: string): void {
  if (freeBytes(folder) >= SPARE_BYTES) return;
  stopBecause(host, `the disk of ${folder} is full; free space there, and start it again`);
}

/**
 * Returns a function that ends the process if a database that it has seen in `folder` is gone.
 * workerd would go on writing to the open file, and acknowledge writes that no restart finds.
 */
export function databaseCheck(host: string, folder: string): () => void {
  const inodes = new Map<string, number | undefined>();
  const inodeOf = (file: string) => statSync(file, { throwIfNoEntry: false })?.ino;
  return () => {
    for (const file of databasesIn(folder)) if (!inodes.has(file)) inodes.set(file, inodeOf(file));
    for (const [file, known] of inodes) {
      const inode = inodeOf(file);
      if (inode === known) continue;
      const event = inode === undefined ? 'deleted' : 'replaced';
      stopBecause(host, `a journal was ${event} in ${folder}. Start it again`);
    }
  };
}

function databasesIn(folder: string): string[] {
  try {
    const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    return names.filter((name) => name.endsWith('.sqlite')).map((name) => join(folder, name));
  } catch {
    // The folder does not exist yet, or is being deleted.
    return [];
  }
}
