// npm asks for it before it packs: `npm pack`, or an install from a git address. It asks the same
// after `npm ci` and `npm install` in a clone: there is nothing to pack, so nothing is built.

import { cp } from 'node:fs/promises';
import { buildCommand } from '../lib/package.mjs';
import { writePage } from '../lib/page.mjs';
import { pkg } from '../lib/paths.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

export default async function prepare() {
  if (!process.env.npm_package_resolved) return;
  const { DYNAMO_BUILT: built } = process.env;
  if (built) {
    // Tests name a folder with the modules of the same sources: nothing is compiled twice.
    if (built !== pkg) await cp(built, pkg, { recursive: true });
  } else {
    try {
      await provisionBuild();
    } catch (error) {
      if (!(error instanceof Trouble)) throw error;
      // Whoever installs a package reads one line of it at most.
      throw new Trouble(
        `dynamo-playground has to be built from source: ${error.message.replace(/\s+/g, ' ')}`,
      );
    }
    await ensureWasm({ optimised: true });
  }
  await writePage();
  await buildCommand();
}
