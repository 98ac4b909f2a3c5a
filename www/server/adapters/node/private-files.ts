/** Makes existing files and folders private to their owner. New ones are created that way. */

import { chmodSync, existsSync, lstatSync, readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, relative, resolve, sep } from 'node:path';

/** The default place for data, in the working directory. */
const OWN_FOLDER = '.dynamo';
const GROUP_AND_OTHERS = 0o077;

/**
 * Restricts the entries of `folder` whose names match `ownNames`, with all that they contain.
 * `folder` and its parents are restricted only within `.dynamo`, because any other may be the
 * user's. Prints one warning if that fails.
 */
export function makePrivate(folder: string, ownNames: RegExp): void {
  const [failure] = process.platform === 'win32' ? checkOnWindows(folder) : restrictAll();
  if (failure === undefined) return;
  console.error(
    `Warning: other users may be able to read the data in ${folder}, because ${failure}. ` +
      'Restrict its permissions yourself, or use another folder.',
  );

  function restrictAll(): string[] {
    const failures = ownFoldersOn(folder).flatMap((path) => restrict(path));
    if (!existsSync(folder)) return failures;
    return [...failures, ...attempt(folder, () => restrictEntries(folder, ownNames))];
  }
}

/** Windows ignores modes. A file inherits its folder's permissions, and a profile is private. */
function checkOnWindows(folder: string): string[] {
  const isInProfile = `${resolve(folder)}${sep}`
    .toLowerCase()
    .startsWith(`${homedir()}${sep}`.toLowerCase());
  return isInProfile ? [] : [`it is outside ${homedir()}`];
}

/** Returns the folders from `.dynamo` down to `folder`, or none if `folder` is elsewhere. */
function ownFoldersOn(folder: string): string[] {
  const names = relative('.', folder).split(sep);
  return names[0] === OWN_FOLDER ? names.map((_, i) => join(...names.slice(0, i + 1))) : [];
}

function restrictEntries(folder: string, names?: RegExp): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => names?.test(name) ?? true)
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      const failures = restrict(path);
      if (!entry.isDirectory()) return failures;
      return [...failures, ...attempt(path, () => restrictEntries(path))];
    });
}

/** Returns the reason for a failure, if any. The target of a symbolic link is not ours. */
function restrict(path: string): string[] {
  return attempt(path, () => {
    const stats = lstatSync(path, { throwIfNoEntry: false });
    if (!stats || stats.isSymbolicLink() || (stats.mode & GROUP_AND_OTHERS) === 0) return [];
    chmodSync(path, stats.mode & 0o7700);
    // Some file systems, such as FAT, accept the call and change nothing.
    const isIgnored = (lstatSync(path).mode & GROUP_AND_OTHERS) !== 0;
    return isIgnored ? [`the file system of ${path} ignores permissions`] : [];
  });
}

function attempt(path: string, work: () => string[]): string[] {
  try {
    return work();
  } catch (error) {
    return [`${path} cannot be made private (${(error as NodeJS.ErrnoException).code})`];
  }
}
