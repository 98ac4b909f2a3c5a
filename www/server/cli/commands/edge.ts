/** `dynamo-playground edge`: runs a ring of Durable Objects on a local workerd. */

import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installAdvice } from '../edge/install.ts';
import { FLAGS } from '../edge/options.mjs';
import { runEdge } from '../edge/serve.ts';
import { parseFlags } from '../flags.ts';

export const usage = (invocation: string): string => `Usage: ${invocation} [OPTIONS]

Runs a ring on workerd, Cloudflare's edge runtime, and serves the page that shows it.
It needs the package workerd.

  --nodes N            3 to 24; default: 6, or those that the folder has
  --zones A,B          the zones, through which the nodes take turns
  --port N             default: ${FLAGS.port.default}
  --data FOLDER        keeps the secret and the journals; default: ${FLAGS.data.default}
  --store-mib N        the most that one node stores; default: 16
  --versioning, --quorum, --read-repair
                       as for the command \`node\``;

/** Paths are relative to the bundle in lib/. */
const pathOf = (path: string): string => resolve(fileURLToPath(new URL(path, import.meta.url)));

export async function main(args: string[]): Promise<void> {
  const { values } = parseFlags({ args, options: FLAGS });
  await runEdge(values, {
    installAdvice: () => installAdvice(pathOf('..'), process.argv[1] ?? ''),
    files: async () => ({ script: pathOf('./edge-worker.mjs'), site: pathOf('../dist') }),
    // npm's shell forwards no signal. Any other parent may end on purpose, as under `nohup`.
    isTiedToParent: process.env.npm_lifecycle_event === 'npx',
  });
}
