// @ts-check
// A bounded cache of built files, which all of a user's clones share. It uses no package, because
// it is read before their installation.
//
// An entry is one gzip file, renamed into place once it is whole. Readers therefore need no lock,
// and gzip's checksum reveals damage.

import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';

/** @typedef {[name: string, content: Buffer][]} Files */

export const ENTRIES_MAX = 8;

/** @param {string} name */
export function cacheFolder(name, env = process.env) {
  const base = env.XDG_CACHE_HOME || env.LOCALAPPDATA || join(homedir(), '.cache');
  return join(base, 'dynamo-playground', name);
}

/**
 * @param {string} folder
 * @param {string} key
 * @returns {Files | undefined} Undefined if the entry is missing or damaged.
 */
export function readEntry(folder, key) {
  const path = join(folder, key);
  try {
    /** @type {string[][]} */
    const rows = JSON.parse(gunzipSync(fs.readFileSync(path)).toString());
    fs.utimesSync(path, new Date(), new Date());
    return rows.map(([name, content]) => [name, Buffer.from(content, 'base64')]);
  } catch {
    return undefined;
  }
}

/**
 * Stores an entry. A cache that cannot be written causes only a warning.
 * @param {string} folder
 * @param {string} key
 * @param {Files} files
 */
export async function writeEntry(folder, key, files) {
  const rows = files.map(([name, content]) => [name, content.toString('base64')]);
  const partial = join(folder, `${randomUUID()}.partial`);
  try {
    fs.mkdirSync(folder, { recursive: true });
    await makeRoom(folder, key);
    fs.writeFileSync(partial, gzipSync(JSON.stringify(rows), { level: 1 }));
    fs.renameSync(partial, join(folder, key));
  } catch (error) {
    console.warn(`The build was not cached: ${error.message}`);
  }
}

/**
 * Deletes the least recently used files, which in time include those of interrupted writes.
 * @param {string} folder
 * @param {string} key The entry that is about to be written.
 */
async function makeRoom(folder, key) {
  const others = fs
    .readdirSync(folder)
    .filter((name) => name !== key)
    .map((name) => join(folder, name))
    .map((path) => ({ path, used: fs.statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.used - a.used);
  for (const { path } of others.slice(ENTRIES_MAX - 1)) await rm(path, { force: true });
}
