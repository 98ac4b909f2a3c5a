// @ts-check
// The package's `ring` commands, for use in a clone.

import { pathToFileURL } from 'node:url';
import { bundleCommand } from '../lib/edge.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

/** @param {string[]} args */
export default async function ring(args) {
  await provisionBuild({ omitDev: true });
  await ensureWasm();
  const program = await bundleCommand();
  process.argv = [process.execPath, program, 'ring', ...args.filter((arg) => arg !== '--yes')];
  await import(pathToFileURL(program).href);
}
