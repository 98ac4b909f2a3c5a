/** A lock in a node's folder, so that one process owns the journal. */

import { linkSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from './durable.ts';
import { Mistake } from './mistake.ts';
import { processStartTime } from './process-start.ts';

interface Holder {
  pid: number;
  /** When the process started: numbers of processes come again. Empty where it is not told. */
  started: string;
  /** When the lock was taken, in Unix milliseconds. Absent in locks of earlier releases. */
  lockedAt?: number;
}

/** Takes a folder for this process, or throws who has it. Gives the way to let go of it. */
export function lockFolder(folder: string): () => void {
  makeFolder(folder);
  const path = join(folder, 'lock');
  const { started } = statusOf(process.pid);
  const mine = JSON.stringify({ pid: process.pid, started, lockedAt: Date.now() });
  for (let tries = 0; tries < 3; tries++) {
    if (hasMade(path, mine)) return () => letGo(path, mine);
    const found = textOf(path);
    if (found === null) continue;
    const holder = holderIn(found);
    if (holder && isAlive(holder)) {
      const why =
        `locked by the running process ${holder.pid}; stop it, or choose another folder with ` +
        '--data';
      throw new Mistake(`${folder}: ${why}`);
    }
    // Left by a process that is gone. Another process that sees this too may be a step ahead.
    letGo(path, found);
  }
  throw new Mistake(
    `${path}: cannot acquire the lock; if no node is running in this folder, delete the file`,
  );
}

/** What Linux tells of a process. Other systems tell nothing. */
function statusOf(pid: number): { started: string; hasEnded: boolean } {
  const stat = textOf(`/proc/${pid}/stat`) ?? '';
  // The name, in parentheses, may hold anything. The state comes after it, the start 19 later.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return { started: fields[19] ?? '', hasEnded: fields[0] === 'Z' };
}

function isAlive({ pid, started, lockedAt }: Holder): boolean {
  try {
    process.kill(pid, 0);
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code === 'ESRCH') return false;
  }
  if (started === '') {
    // No /proc. A process that started after the lock was taken only reuses the holder's id.
    // When in doubt the lock counts as held, because two writers would corrupt the journal.
    const startedAt = processStartTime(pid);
    return startedAt === undefined || lockedAt === undefined || startedAt <= lockedAt;
  }
  // A process keeps its number until its parent asks how it ended. In a container none may ask.
  const status = statusOf(pid);
  return started === status.started && !status.hasEnded;
}

/** The lock appears with its contents, or not at all. */
function hasMade(path: string, text: string): boolean {
  const beside = `${path}.${process.pid}`;
  try {
    writeFileSync(beside, text);
    linkSync(beside, path);
    return true;
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw thrown;
  } finally {
    rmSync(beside, { force: true });
  }
}

/** A lock is not flushed: after the power was lost it may be empty, and then nobody holds it. */
function holderIn(text: string): Holder | null {
  try {
    return JSON.parse(text) as Holder;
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

function letGo(path: string, text: string): void {
  try {
    if (textOf(path) === text) rmSync(path);
  } catch {
    // Gone already.
  }
}
