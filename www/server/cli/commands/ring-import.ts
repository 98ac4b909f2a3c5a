/** `ring import [FILE]`: adds the keys of an export to a ring. */

import { createReadStream, statSync } from 'node:fs';
import { Mistake } from '../../adapters/node/mistake.ts';
import { BATCH } from '../../http/record.ts';
import type { ImportCounts } from '../../http/routes/import.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import { BodyRefused, CONNECTION_OPTIONS, CONNECTION_USAGE, RingClient } from '../ring/client.ts';
import { readRecords } from '../ring/export-file.ts';
import { count, Progress, percent } from '../ring/progress.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} [FILE] [OPTIONS]

Adds the keys of an export to the ring, from FILE or standard input. Versions that the ring has
already are skipped, so an import can be repeated. Other values of a key remain as siblings.
The input may be compressed with gzip.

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
  const records =
    file === '-'
      ? readRecords('the input', process.stdin)
      : readRecords(file, createReadStream(file));
  let [keys, written, unchanged] = [0, 0, 0];
  try {
    for await (const counts of upload(client, records)) {
      keys += counts.keys;
      written += counts.written;
      unchanged += counts.unchanged;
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

/** Sends the records in batches, and halves their size whenever a proxy refuses one. */
async function* upload(
  client: RingClient,
  records: AsyncIterable<string>,
): AsyncGenerator<ImportCounts> {
  const limit = { bytes: BATCH.bytesMax };
  async function* send(lines: AsyncIterable<string> | string[]): AsyncGenerator<ImportCounts> {
    for await (const batch of batches(lines, limit)) {
      const body = batch.join('\n');
      try {
        yield await client.request<ImportCounts>('POST', '/import', body);
      } catch (error) {
        if (!(error instanceof BodyRefused) || batch.length === 1) throw error;
        limit.bytes = Buffer.byteLength(body) / 2;
        yield* send(batch);
      }
    }
  }
  yield* send(records);
}

/** Groups the lines. A line beyond the limit forms a batch of its own. */
async function* batches(
  lines: AsyncIterable<string> | string[],
  limit: { bytes: number },
): AsyncGenerator<string[]> {
  const batch: string[] = [];
  let bytes = 0;
  for await (const line of lines) {
    const size = Buffer.byteLength(line) + 1;
    if (batch.length === BATCH.recordsMax || (batch.length > 0 && bytes + size > limit.bytes)) {
      yield batch.splice(0);
      bytes = 0;
    }
    batch.push(line);
    bytes += size;
  }
  if (batch.length > 0) yield batch;
}
