// A node of a real ring, or a simulated world, under Node. Flags: www/server/cli/flags.ts.

import { pathToFileURL } from 'node:url';
import { endWithParent } from '../../www/server/cli/parent.mjs';
import { bundleNode } from '../lib/edge.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

export default async function node(args) {
  await provisionBuild({ omitDev: true });
  await ensureWasm();
  const program = await bundleNode();
  // In this process, so that a signal to it reaches the node.
  process.argv = [process.execPath, program, ...args.filter((arg) => arg !== '--yes')];
  await import(pathToFileURL(program).href);
  // npm does not survive SIGHUP even under `nohup`. The node decides for itself.
  process.once('SIGHUP', endWithParent());
}
