/** Saves an export as a file, without destroying a backup of keys that the ring has lost. */

import { createReadStream, existsSync, realpathSync, statSync } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { Mistake } from '../../adapters/node/mistake.ts';
import { renameWithRetries } from '../../adapters/node/rename.mjs';
import { decodeBytes } from '../../http/record.ts';
import type { ExportPage } from '../../http/routes/export.ts';
import { BadFlag } from '../flags.ts';
import { userShell } from '../shell.mjs';
import { exportText, keyText, readRecords } from './export-file.ts';
import { KeySet } from './key-set.ts';
import { count } from './progress.ts';

/** The export is complete, but has another name than the user gave. */
export class SavedElsewhere extends Mistake {}

/** What a ring has listed so far. */
interface Listing {
  /** The keys with a value or a tombstone. */
  known: KeySet;
  /** False if a node of an earlier release has left them out. */
  hasTombstones: boolean;
}

/**
 * Replaces `file` by the export of the pages. If that would lose a key, it adds `.new` to the name
 * and throws `SavedElsewhere`. The same rule protects an earlier file of that name.
 */
export async function saveBackup(file: string, pages: AsyncIterable<ExportPage>): Promise<void> {
  const target = existsSync(file) ? realpathSync(file) : resolve(file);
  const partial = `${target}.${process.pid}.partial`;
  const listing = { known: new KeySet(`${partial}.keys`), hasTombstones: true };
  try {
    await writeWhole(partial, exportText(recorded(pages, listing)));
    await place(partial, target, listing);
  } finally {
    await listing.known.close();
  }
}

async function* recorded(
  pages: AsyncIterable<ExportPage>,
  listing: Listing,
): AsyncGenerator<ExportPage> {
  for await (const page of pages) {
    for (const one of page.records.concat(page.tombstones ?? [])) {
      listing.known.add(decodeBytes('key', one));
    }
    listing.hasTombstones &&= page.tombstones !== undefined;
    yield page;
  }
}

async function writeWhole(file: string, text: AsyncIterable<string>): Promise<void> {
  // A stream that opens the file itself could create it after a failure has deleted it.
  const handle = await open(file, 'w', 0o600);
  try {
    await pipeline(text, handle.createWriteStream({ flush: true }));
  } catch (error) {
    await handle.close();
    await rm(file, { force: true });
    throw error;
  }
}

/** Renames the complete export to the first of `target`, `target.new`, … that it may replace. */
async function place(partial: string, target: string, listing: Listing): Promise<void> {
  const kept: string[] = [];
  let name = target;
  try {
    for (let reason = await reasonToKeep(name, listing); reason;) {
      kept.push(`${name} was kept, because ${reason}.`);
      name += '.new';
      reason = await reasonToKeep(name, listing);
    }
    await renameWithRetries(partial, name);
  } catch (error) {
    const { message } = error as Error;
    throw new SavedElsewhere(`cannot write ${name}: ${message}. The export is in ${partial}`);
  }
  if (name === target) return;
  const { move, quote } = userShell();
  const advice = [
    `The export is in ${name}. Check the ring with \`ring status\`. If it has lost keys, restore ` +
      'them with `ring import`. To give up the old backup instead, run:',
    `  ${move} ${quote(name)} ${quote(target)}`,
  ];
  throw new SavedElsewhere([...kept, ...advice].join('\n'));
}

/** Says why the export must not replace a file, or returns null if it may. */
async function reasonToKeep(file: string, listing: Listing): Promise<string | null> {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats && !stats.isFile()) return 'it is not a regular file';
  if (!stats || stats.size === 0) return null;
  const stream = createReadStream(file);
  let example = '';
  let unknown = 0;
  let isReadable = true;
  try {
    for await (const { line, record, decoded } of readRecords(file, stream)) {
      if (listing.known.has(decoded.key) || decoded.versions.every((one) => one.deleted)) continue;
      example ||= `${keyText(record)} (line ${line})`;
      unknown += 1;
    }
  } catch (error) {
    if (!(error instanceof BadFlag)) throw error;
    isReadable = false;
  } finally {
    stream.destroy();
  }
  if (unknown > 0) {
    const found = `${count(unknown, 'key')} in it, such as ${example}`;
    return listing.hasTombstones
      ? `the ring has neither a value nor a tombstone for ${found}`
      : `the ring has no value for ${found}, and the node is too old to list deleted keys`;
  }
  return isReadable ? null : 'it cannot be read as an export, and may be a damaged one';
}
