/** `ring export [FILE]`: writes all keys of a ring as JSON Lines. */

import { createWriteStream, statSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { Mistake } from '../../adapters/node/mistake.ts';
import type { ExportPage } from '../../http/routes/export.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import { SavedElsewhere, saveBackup } from '../ring/backup.ts';
import { CONNECTION_OPTIONS, CONNECTION_USAGE, RingClient } from '../ring/client.ts';
import { exportText } from '../ring/export-file.ts';
import { ringPages } from '../ring/pages.ts';
import { count, Progress, percent } from '../ring/progress.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} [FILE] [OPTIONS]

Writes every key with its siblings and metadata as JSON Lines, to FILE or standard output.
Fails if a node is down. FILE is replaced only by a complete export, which only you can read.
If FILE is not an export, or has a key that the ring neither stores nor has deleted, the command
keeps FILE, saves the export as FILE.new, and exits with status 1.

  --allow-down         skip nodes that are down, if every partition has another replica
${CONNECTION_USAGE}`;

const OPTIONS = {
  ...CONNECTION_OPTIONS,
  'allow-down': { type: 'boolean', default: false },
} as const;

export async function main(args: string[]): Promise<void> {
  const { values, positionals } = parseFlags({ args, options: OPTIONS, allowPositionals: true });
  const [file = '-', ...rest] = positionals;
  if (rest.length > 0) throw new BadFlag('name at most one file');
  const client = await RingClient.connect(values);
  const progress = new Progress();
  let keys = 0;
  async function* pages(query: Record<string, string> = {}): AsyncGenerator<ExportPage> {
    for await (const page of ringPages(client, {
      ...query,
      allow_down: `${values['allow-down']}`,
    })) {
      yield page;
      keys += page.records.length;
      progress.update(`Exporting: ${count(keys, 'key')} (${percent(page.progress)})`);
    }
  }
  try {
    if (file === '-') await pipeline(exportText(pages()), process.stdout, { end: false });
    else if (isReplaceable(file)) await saveBackup(file, pages({ tombstones: 'true' }));
    else await pipeline(exportText(pages()), createWriteStream(file));
  } catch (error) {
    if (error instanceof SavedElsewhere) throw error;
    throw new Mistake(
      `the export is incomplete after ${count(keys, 'key')}: ${(error as Error).message}`,
    );
  } finally {
    progress.clear();
  }
  console.error(`Exported ${count(keys, 'key')}.`);
}

/** Returns false for a device or a pipe. */
function isReplaceable(file: string): boolean {
  return statSync(file, { throwIfNoEntry: false })?.isFile() ?? true;
}
