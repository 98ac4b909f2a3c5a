// @ts-check
// `npm run pictures -- [NAME…]` records the manual's screenshots from the built page.

import { pathToFileURL } from 'node:url';
import { inRoot } from '../lib/paths.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

/** Each is a file in tests/pictures that exports `record(browser, url)`. */
const RECORDERS = ['explore', 'course', 'live'];

const load = (/** @type {string} */ path) => import(pathToFileURL(inRoot(path)).href);

/** @param {string[]} args */
export default async function pictures(args) {
  const names = args.filter((arg) => arg !== '--yes');
  const unknown = names.find((name) => !RECORDERS.includes(name));
  if (unknown) throw new Trouble(`pictures: found ${unknown}, allowed ${RECORDERS.join(', ')}`, 2);
  await provisionBuild();
  await ensureWasm();
  const { withSite } = await load('tests/bench/site.mjs');
  await withSite(async (/** @type {unknown[]} */ ...site) => {
    for (const name of names.length > 0 ? names : RECORDERS) {
      await (await load(`tests/pictures/${name}.mjs`)).record(...site);
    }
  });
}
