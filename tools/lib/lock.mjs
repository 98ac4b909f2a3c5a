// @ts-check
// Serialises the build steps of commands that run at once, such as `npm start` and `npm test`.
// It uses no package, because it also guards their installation.

import { mkdirSync, readFileSync, statSync, unlinkSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { inRoot } from './paths.mjs';

const POLL_MS = 200;
/** A lock file is empty between its creation and the write of its owner's process id. */
const EMPTY_MS_MAX = 5_000;

/**
 * Runs `work` once no other process runs work under the same name. It is not reentrant.
 * @template T
 * @param {string} name The lock's file name.
 * @param {() => Promise<T>} work
 * @param {string} folder
 * @returns {Promise<T>}
 */
export async function withLock(name, work, folder = inRoot('target/locks')) {
  mkdirSync(folder, { recursive: true });
  const file = `${folder}/${name}`;
  for (let attempt = 0; !tryLock(file); attempt++) {
    if (attempt === 5) {
      console.error(`Waiting for another command, which holds the lock ${file} …`);
    }
    await sleep(POLL_MS);
  }
  try {
    return await work();
  } finally {
    unlock(file);
  }
}

/**
 * @param {string} file
 * @returns {boolean} Whether this process now owns the lock. An abandoned lock is deleted.
 */
function tryLock(file) {
  try {
    writeFileSync(file, String(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
    if (isAbandoned(file)) unlock(file);
    return false;
  }
}

/** @param {string} file Another process may have deleted it already. */
function unlock(file) {
  try {
    unlinkSync(file);
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
  }
}

/**
 * @param {string} file
 * @returns {boolean} Whether the owner ended without releasing the lock, as after Ctrl+C.
 */
function isAbandoned(file) {
  try {
    const owner = Number(readFileSync(file, 'utf8'));
    if (!owner) return Date.now() - statSync(file).mtimeMs > EMPTY_MS_MAX;
    process.kill(owner, 0);
    return false;
  } catch (error) {
    return error.code === 'ESRCH';
  }
}
