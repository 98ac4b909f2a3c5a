/** Stores each class of a Node server in a file, which only its user may read. */

import { existsSync, readdirSync, readFileSync, statSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { CLASS_MS_MAX } from '../../../shared/room-texts.ts';
import type { RoomStore } from '../../classroom/record.ts';
import { makeFolder, writeWhole } from './durable.ts';
import { makePrivate } from './private-files.ts';

/** A class's file, or the one that `writeWhole` leaves if it is interrupted. */
const NAME = /^(\d+)-\d{6}\.json(\.\d+)?$/;

/** Servers that share the folder are told apart by their port. */
export function roomFiles(folder: string, port: number): RoomStore {
  const pathOf = (code: string) => join(folder, `${port}-${code}.json`);
  makePrivate(folder, NAME);
  let hasWarned = false;
  /** A lecture must go on even if its disk is full or read-only. */
  const attempt = <T>(work: () => T): T | undefined => {
    try {
      return work();
    } catch (error) {
      const effect = `Classes cannot be stored in ${folder}, so a restart can lose their votes`;
      if (!hasWarned) console.error(`${effect}: ${(error as Error).message}`);
      hasWarned = true;
      return undefined;
    }
  };
  const read = (name: string): string[] => {
    const [[, owner, partial] = [], path] = [NAME.exec(name) ?? undefined, join(folder, name)];
    if (!owner) return [];
    const writtenAt = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (writtenAt < Date.now() - CLASS_MS_MAX) remove(path);
    else if (Number(owner) === port && !partial) return [readFileSync(path, 'utf8')];
    return [];
  };
  return {
    load: () => attempt(() => (existsSync(folder) ? readdirSync(folder).flatMap(read) : [])) ?? [],
    save: (code, text) =>
      attempt(() => {
        makeFolder(folder);
        writeWhole(pathOf(code), text, 0o600);
      }),
    remove: (code) => attempt(() => remove(pathOf(code))),
  };
}

/** Deletes a file, unless it is gone already. */
function remove(path: string): void {
  try {
    unlinkSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
