// The page as one file, for a disk or an attachment.

import { writeFileSync } from 'node:fs';
import { readFlags } from '../lib/flags.mjs';
import { inRoot } from '../lib/paths.mjs';
import { singlePage } from '../lib/single.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

const FILE = 'target/dynamo-playground.html';

export default async function single(args) {
  readFlags(args);
  await provisionBuild();
  await ensureWasm({ optimised: true });
  const text = await singlePage();
  writeFileSync(inRoot(FILE), text);
  console.log(`\n${FILE}: ${(text.length / 1e6).toFixed(1)} MB. Double-click it to open it.\n`);
}
