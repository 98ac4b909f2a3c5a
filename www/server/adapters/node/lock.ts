/**
 * A lock on a node's folder, so that one process owns the journal. The operating system holds it,
 * so it applies across containers, and ends with the process. The file also names its holder: one
 * that finds another name there has lost the folder, for example because the file was deleted.
 */

import { randomUUID } from 'node:crypto';
import {
  closeSync,
  constants,
  fchmodSync,
  fstatSync,
  ftruncateSync,
  openSync,
  readFileSync,
  type Stats,
  writeSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { makeFolder } from './durable.ts';
import { Mistake } from './mistake.ts';

export interface FolderLock {
  /** False if the operating system does not hold the lock, so that another process may take it. */
  isExclusive: boolean;
  /** Whether the lock file still names this process. */
  isHeld(): boolean;
  release(): void;
}

/** Locks a range of a file, and returns false if another has it. Throws if locks are unsupported. */
export type TryLock = (file: number, offset: number, length: number) => boolean;

/** The contents of the lock file. */
interface Holder {
  pid: number;
  /** When the process started, where Linux tells that. Process ids are reused. */
  started: string;
  host?: string;
  isExclusive?: boolean;
}

/** Windows refuses to read a locked range, so it lies beyond the end of the file. */
const LOCKED_BYTE = 2 ** 30;
/** Every holder writes this many bytes, so a full disk does not keep a node from restarting. */
const FILE_BYTES = 512;

/** The package has a binary for most systems, but not for all that run Node. */
const systemLock: TryLock = (...range) => {
  // Deno lacks a function that the binary calls, which would end the process.
  if (process.versions.deno) throw new Error('Deno cannot take this lock');
  return createRequire(import.meta.url)('fs-native-extensions').tryLock(...range);
};

/** Takes a folder for this process, or throws an error that names the process that has it. */
export function lockFolder(folder: string, tryLock: TryLock = systemLock): FolderLock {
  makeFolder(folder);
  const path = join(folder, 'lock');
  const file = openSync(path, constants.O_RDWR | constants.O_CREAT, 0o600);
  let isExclusive: boolean | undefined;
  try {
    // macOS locks only whole files, which a length of 0 requests.
    isExclusive =
      process.platform === 'darwin' ? tryLock(file, 0, 0) : tryLock(file, LOCKED_BYTE, 1);
  } catch {
    // The holder's process id, and `isHeld`, have to do instead.
  }
  const holder = holderOf(path);
  const isUnguarded = !isExclusive || !holder?.isExclusive;
  if (isExclusive === false || (holder && isUnguarded && isRunning(holder))) {
    closeSync(file);
    const where = holder?.host && holder.host !== hostname() ? ` on ${holder.host}` : '';
    const who = holder ? `the running process ${holder.pid}${where}` : 'a running process';
    throw new Mistake(`${folder}: locked by ${who}; stop it, or choose another folder with --data`);
  }
  try {
    // A later change of mode would change the ctime, and so slow down `isHeld`.
    fchmodSync(file, 0o600);
  } catch {
    // `makePrivate` warns of it.
  }
  const own = { pid: process.pid, started: statusOf(process.pid).started, host: hostname() };
  const text = JSON.stringify({ ...own, isExclusive, id: randomUUID() }).padEnd(FILE_BYTES);
  ftruncateSync(file, writeSync(file, text, 0));
  const written = fstatSync(file);
  // Renaming or writing the file changes its ctime. That is cheaper to check than its text.
  const isUntouched = ({ nlink, ctimeMs }: Stats) => nlink > 0 && ctimeMs === written.ctimeMs;
  const isHeld = () => {
    try {
      if (isExclusive && isUntouched(fstatSync(file))) return true;
      return readFileSync(path, 'utf8') === text;
    } catch (error) {
      // A process that has run out of file descriptors can only ask whether the file still exists.
      const isBusy = ['EMFILE', 'ENFILE'].includes((error as NodeJS.ErrnoException).code ?? '');
      return isBusy && fstatSync(file).nlink > 0;
    }
  };
  return {
    isExclusive: isExclusive === true,
    isHeld,
    release() {
      // Deleting the file would let two processes lock different files of this name.
      if (isHeld()) writeSync(file, ' '.repeat(FILE_BYTES), 0);
      closeSync(file);
    },
  };
}

/** Whether Linux shows that the holder runs in this container. */
function isRunning({ pid, started }: Holder): boolean {
  // A process keeps its number until its parent asks how it ended. In a container none may ask.
  const status = statusOf(pid);
  return started !== '' && started === status.started && !status.hasEnded;
}

/** What Linux tells of a process. Other systems tell nothing. */
function statusOf(pid: number): { started: string; hasEnded: boolean } {
  const stat = textOf(`/proc/${Number(pid)}/stat`) ?? '';
  // The name, in parentheses, may hold anything. The state comes after it, the start 19 later.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return { started: fields[19] ?? '', hasEnded: fields[0] === 'Z' };
}

/** The file is not flushed, so after a power failure it may hold anything. */
function holderOf(path: string): Holder | null {
  try {
    return JSON.parse(textOf(path) ?? '') as Holder;
  } catch {
    return null;
  }
}

function textOf(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}
