/** `ring import [FILE]`: adds the keys of an export to a ring. */

import { createReadStream, statSync } from 'node:fs';
import { Mistake } from '../../adapters/node/mistake.ts';
import { BATCH } from '../../http/record.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import { CONNECTION_OPTIONS, CONNECTION_USAGE, RingClient } from '../ring/client.ts';
import { keyText, readRecords } from '../ring/export-file.ts';
import { count, Progress, percent } from '../ring/progress.ts';
import { type Incomplete, upload } from '../ring/upload.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} [FILE] [OPTIONS]

Adds the keys of an export to the ring, from FILE or standard input. Versions that the ring has
already are skipped, so an import can be repeated. Other values of a key remain as siblings.
The input may be compressed with gzip. If a key cannot take all its siblings, the command names
it, imports the rest, and exits with status 1.

${CONNECTION_USAGE}`;

export async function main(args: string[]): Promise<void> {
  const options = CONNECTION_OPTIONS;
  const { values, positionals } = parseFlags({ args, options, allowPositionals: true });
  const [file = '-', ...rest] = positionals;
  if (rest.length > 0 || (file === '-' && process.stdin.isTTY)) {
    throw new BadFlag('name exactly one file to import, or pipe an export into this command');
  }
  const progress = new Progress();
  const total = file === '-' ? 0 : await validate(file, progress).finally(() => progress.clear());
  const client = await RingClient.connect(values);
  const name = file === '-' ? 'the input' : file;
  const records = readRecords(name, file === '-' ? process.stdin : createReadStream(file));
  let [keys, written, unchanged, incomplete] = [0, 0, 0, 0];
  try {
    for await (const batch of upload(client, records)) {
      keys += batch.keys;
      written += batch.written;
      unchanged += batch.unchanged;
      incomplete += batch.incomplete.length;
      for (const record of batch.incomplete) {
        progress.clear();
        console.error(describe(name, record));
      }
      progress.update(
        `Importing: ${count(keys, 'key')}${total ? ` (${percent(keys / total)})` : ''}`,
      );
    }
  } catch (error) {
    if (error instanceof Mistake) {
      error.message += `\nThe import stopped after ${count(keys, 'key')}. It is safe to repeat.`;
    }
    throw error;
  } finally {
    progress.clear();
  }
  const present = `${count(unchanged, 'version')} already present`;
  console.error(
    `Imported ${count(keys, 'key')}: ${count(written, 'version')} written, ${present}.`,
  );
  if (incomplete === 0) return;
  throw new Mistake(
    `${count(incomplete, 'other key')} could not be stored whole. Each line named above has all ` +
      'values of its key in "versions". Give each value a line with a key of its own, and import ' +
      'those lines; or merge the values, and PUT the result with the context of a GET.',
  );
}

function describe(file: string, { line, record, missing, reason }: Incomplete): string {
  const versions = `${missing} of ${count(record.versions.length, 'version')}`;
  return `${file}, line ${line}: the key ${keyText(record)} lacks ${versions}, because ${reason}.`;
}

/** Checks a whole file before anything is written. Returns its number of keys, or 0 for a pipe. */
async function validate(file: string, progress: Progress): Promise<number> {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (!stats) throw new BadFlag(`${file} does not exist`);
  if (!stats.isFile()) return 0;
  let keys = 0;
  for await (const _ of readRecords(file, createReadStream(file))) {
    if (++keys % BATCH.recordsMax === 0) progress.update(`Checking: ${count(keys, 'key')}`);
  }
  return keys;
}
