#!/usr/bin/env node
/** `dynamo-playground` of the npm package: the page, one scenario, or a node. */

import { createServer } from 'node:http';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { refuseNoise } from '../adapters/node/noise.ts';
import { serveSite } from '../adapters/node/site.ts';
import { endWith } from './ending.ts';
import { BadFlag } from './flags.ts';
import { listening } from './node-listen.ts';

const USAGE = `Amazon's Dynamo (SOSP 2007) as a playground: whole rings in virtual time.

  dynamo-playground [--port N]          serves the page on this machine (default: 5173)
  dynamo-playground run FILE [--json]   plays a scenario, and says what came of it;
                                        FILE - reads standard input
  dynamo-playground node …              starts a node of a real ring (node --help)

Exit status of run:
  0  every expect and every invariant that always holds held
  1  one did not: which, when and why is on standard error
  2  the input was bad: path, found and allowed are on standard error
`;

const PORT = 5173;
const COMMANDS: Record<string, (args: string[]) => Promise<void>> = {
  run: async (args) => {
    const { values, positionals } = read(args, { json: { type: 'boolean', default: false } });
    const [file, ...others] = positionals;
    if (file === undefined || others.length > 0) {
      throw new BadFlag(`run: found ${positionals.length} files, allowed one`);
    }
    const { run } = await import('./run.ts');
    process.exitCode = run(file, values.json === true);
  },
  node: async (args) => {
    const { startNode } = await import('./node-start.ts');
    return startNode(args, 'npx dynamo-playground node');
  },
};

async function main(args: string[]): Promise<void> {
  const [word = '', ...rest] = args;
  const command = Object.hasOwn(COMMANDS, word) ? COMMANDS[word] : undefined;
  const isHelp = args.some((one) => one === '--help' || one === '-h');
  // A node tells of its own flags.
  if (isHelp && word !== 'node') console.log(USAGE);
  else if (command) await command(rest);
  else if (!word || word.startsWith('-')) await servePage(args);
  else {
    const allowed = Object.keys(COMMANDS).join(', ');
    throw new BadFlag(`command: found ${word}, allowed ${allowed}, or none for the page`);
  }
}

type Options = NonNullable<Parameters<typeof parseArgs>[0]>['options'];

function read(args: string[], options: Options) {
  try {
    const { values, positionals } = parseArgs({
      ...{ args, options, strict: true, allowPositionals: true },
    });
    return { values: values as Record<string, string | boolean | undefined>, positionals };
  } catch (thrown) {
    throw new BadFlag(thrown instanceof Error ? thrown.message : String(thrown));
  }
}

async function servePage(args: string[]): Promise<void> {
  const { values, positionals } = read(args, { port: { type: 'string' } });
  if (positionals[0] !== undefined) throw new BadFlag(`found ${positionals[0]}, allowed --port N`);
  const asked = values.port as string | undefined;
  const port = Number(asked ?? PORT);
  if (!/^\d{1,5}$/.test(asked ?? '0') || port > 65_535) {
    throw new BadFlag(`--port: found ${asked}, allowed 0 to 65535`);
  }
  const server = createServer(serveSite(fileURLToPath(new URL('../dist', import.meta.url))));
  refuseNoise(server);
  const host = '127.0.0.1';
  // Another one may be served already: who names no port takes any.
  const at = await listening(server, { host, port }, '--port').catch((thrown: unknown) => {
    if (asked !== undefined) throw thrown;
    return listening(server, { host, port: 0 }, '--port');
  });
  console.log(`\n  The playground is at  http://${at}/\n  Stop it with Ctrl+C.\n`);
}

main(process.argv.slice(2)).catch(endWith);
