/** `ring export [FILE]`: writes all keys of a ring as JSON Lines. */

import { createReadStream, createWriteStream, realpathSync, statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { Mistake } from '../../adapters/node/mistake.ts';
import { renameWithRetries } from '../../adapters/node/rename.mjs';
import { BadFlag, parseFlags } from '../flags.ts';
import { CONNECTION_OPTIONS, CONNECTION_USAGE, RingClient } from '../ring/client.ts';
import { asciiLine, HEADER, readRecords, trailer } from '../ring/export-file.ts';
import { count, Progress, percent } from '../ring/progress.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} [FILE] [OPTIONS]

Writes every key with its siblings and metadata as JSON Lines, to FILE or standard output.
Fails if a node is down. FILE is replaced only by a complete export, which only you can read.
An export without keys never replaces a file that has keys.

  --allow-down         skip nodes that are down, if every partition has another replica
${CONNECTION_USAGE}`;

const OPTIONS = {
  ...CONNECTION_OPTIONS,
  'allow-down': { type: 'boolean', default: false },
} as const;

class BackupKept extends Mistake {}

export async function main(args: string[]): Promise<void> {
  const { values, positionals } = parseFlags({ args, options: OPTIONS, allowPositionals: true });
  const [file = '-', ...rest] = positionals;
  if (rest.length > 0) throw new BadFlag('name at most one file');
  const client = await RingClient.connect(values);
  const progress = new Progress();
  let keys = 0;
  async function* text(): AsyncGenerator<string> {
    yield asciiLine(HEADER);
    for await (const page of client.pages({ allow_down: `${values['allow-down']}` })) {
      yield page.records.map(asciiLine).join('');
      keys += page.records.length;
      progress.update(`Exporting: ${count(keys, 'key')} (${percent(page.progress)})`);
    }
    yield asciiLine(trailer(keys));
  }
  try {
    await write(text(), file, () => keys === 0);
  } catch (error) {
    if (error instanceof BackupKept) throw error;
    throw new Mistake(
      `the export is incomplete after ${count(keys, 'key')}: ${(error as Error).message}`,
    );
  } finally {
    progress.clear();
  }
  console.error(`Exported ${count(keys, 'key')}.`);
}

/** `isEmpty` says whether the text had no keys, once it has ended. */
async function write(
  text: AsyncIterable<string>,
  file: string,
  isEmpty: () => boolean,
): Promise<void> {
  if (file === '-') return pipeline(text, process.stdout, { end: false });
  const existing = statSync(file, { throwIfNoEntry: false });
  // A device or a pipe cannot be replaced.
  if (existing && !existing.isFile()) return pipeline(text, createWriteStream(file));
  const target = existing ? realpathSync(file) : file;
  const partial = `${target}.${process.pid}.partial`;
  try {
    await pipeline(text, createWriteStream(partial, { flush: true, mode: 0o600 }));
    if (existing && isEmpty() && (await mayHaveKeys(target))) {
      throw new BackupKept(
        `the ring has no keys, so ${file} was not replaced, in case it is your only backup. ` +
          'Check the ring with `ring status`. If it should be empty, export to another file',
      );
    }
    await renameWithRetries(partial, target);
  } finally {
    await rm(partial, { force: true });
  }
}

/** A file that cannot be read as an export may be a damaged one, so it counts as having keys. */
async function mayHaveKeys(file: string): Promise<boolean> {
  if (statSync(file).size === 0) return false;
  const stream = createReadStream(file);
  try {
    const { done } = await readRecords(file, stream).next();
    return !done;
  } catch {
    return true;
  } finally {
    stream.destroy();
  }
}
