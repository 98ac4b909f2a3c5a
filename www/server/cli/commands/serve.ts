/** `dynamo-playground serve`: serves the built page. */

import { createServer } from 'node:http';
import { fileURLToPath } from 'node:url';
import { refuseNoise } from '../../adapters/node/noise.ts';
import { serveSite } from '../../adapters/node/site.ts';
import { BadFlag, parseFlags } from '../flags.ts';
import { listening } from '../node-listen.ts';
import { stopOnSignals } from '../signals.ts';

const DEFAULT_PORT = 5173;

export const usage = (invocation: string): string => `Serves the page on this machine.

  ${invocation} [--port N] [--lan] [--public-url URL]

  --port N           default: ${DEFAULT_PORT}, or any free port if that one is in use
  --lan              hold a class: serve the page and its rooms to the local network
  --public-url URL   hold a class behind a reverse proxy, such as https://class.example`;

const OPTIONS = {
  port: { type: 'string' },
  lan: { type: 'boolean' },
  'public-url': { type: 'string' },
} as const;

export async function main(args: string[]): Promise<void> {
  const { values } = parseFlags({ args, options: OPTIONS });
  const { port: requested, lan, 'public-url': publicUrl } = values;
  const port = Number(requested ?? DEFAULT_PORT);
  if (!/^\d{1,5}$/.test(requested ?? '0') || port > 65_535) {
    throw new BadFlag(`--port: found ${requested}, allowed 0 to 65535`);
  }
  stopOnSignals(() => process.exit(0));
  // The path is relative to the bundle in lib/.
  const folder = fileURLToPath(new URL('../dist', import.meta.url));
  const host = '127.0.0.1';
  if (lan || publicUrl !== undefined) {
    const { serveLan } = await import('../lan.ts');
    const { announce } = await serveLan(folder, port, lan ? undefined : host, publicUrl);
    announce();
    return;
  }
  const server = createServer(serveSite(folder));
  refuseNoise(server);
  const at = await listening(server, { host, port }, '--port').catch((error: unknown) => {
    if (requested !== undefined) throw error;
    return listening(server, { host, port: 0 }, '--port');
  });
  console.log(`\n  The playground is at  http://${at}/\n  Stop it with Ctrl+C.\n`);
}
