// @ts-check
// Builds what the package's `edge` command ships with, and runs the same ring.

import { pathToFileURL } from 'node:url';
import { chooseRing, FLAGS } from '../../www/server/cli/edge/options.mjs';
import { StartError } from '../../www/server/cli/edge/start-error.mjs';
import { bundleEdge, bundleWorker } from '../lib/edge.mjs';
import { readFlags } from '../lib/flags.mjs';
import { refreshPage } from '../lib/page.mjs';
import { dist } from '../lib/paths.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

/** @param {string[]} args */
export default async function edge(args) {
  const flags = /** @type {Parameters<typeof chooseRing>[0]} */ (readFlags(args, FLAGS));
  try {
    // Reports invalid flags before a build that can take minutes.
    chooseRing(flags);
  } catch (error) {
    throw error instanceof StartError ? new Trouble(error.message, error.status) : error;
  }
  await provisionBuild();
  await ensureWasm();
  const { runEdge } = await import(pathToFileURL(await bundleEdge()).href);
  await runEdge(flags, {
    installAdvice: () => 'Install it with: npm ci',
    async files() {
      await refreshPage();
      return { script: await bundleWorker(), site: dist };
    },
    isTiedToParent: true,
  });
}
