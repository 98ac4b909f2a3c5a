/** `ring keys`: lists the keys of a ring. */

import { pipeline } from 'node:stream/promises';
import { BadFlag, parseFlags } from '../flags.ts';
import { CONNECTION_OPTIONS, CONNECTION_USAGE, RingClient } from '../ring/client.ts';
import { ringPages } from '../ring/pages.ts';
import { count, Progress, percent } from '../ring/progress.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} [OPTIONS]

Lists the keys of the whole ring, one per line, in ring order. A key that is not one line of
text, or that begins with {, is printed as JSON.

  --limit N            stop after N keys, and print the cursor of the next page
  --after CURSOR       continue after an earlier page
  --json               print every key as JSON
  --allow-down         skip nodes that are down, if every partition has another replica
${CONNECTION_USAGE}`;

const OPTIONS = {
  ...CONNECTION_OPTIONS,
  limit: { type: 'string' },
  after: { type: 'string', default: '' },
  json: { type: 'boolean' },
  'allow-down': { type: 'boolean', default: false },
} as const;

export async function main(args: string[]): Promise<void> {
  const { values } = parseFlags({ args, options: OPTIONS });
  if (values.limit !== undefined && !/^[1-9]\d*$/.test(values.limit)) {
    throw new BadFlag(`--limit must be a positive integer, not ${values.limit}`);
  }
  const client = await RingClient.connect(values);
  const query = {
    keys_only: 'true',
    after: `${values.after}`,
    allow_down: `${values['allow-down']}`,
  };
  const format = (record: Record<string, unknown>) => {
    const isPlain = typeof record.key === 'string' && !/^\{|[\r\n]/.test(record.key);
    return `${isPlain && !values.json ? record.key : JSON.stringify(record)}\n`;
  };
  const progress = new Progress();
  let next: string | undefined;
  async function* text(): AsyncGenerator<string> {
    let keys = 0;
    for await (const page of ringPages(client, query, Number(values.limit ?? Infinity))) {
      yield page.records.map(format).join('');
      next = page.next;
      keys += page.records.length;
      if (!process.stdout.isTTY)
        progress.update(`${count(keys, 'key')} (${percent(page.progress)})`);
    }
  }
  try {
    await pipeline(text, process.stdout, { end: false });
    if (next) console.error(`For the next page, add --after ${next}`);
  } catch (error) {
    // A reader such as `head` has seen enough.
    if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error;
  } finally {
    progress.clear();
  }
}
