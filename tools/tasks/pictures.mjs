// @ts-check
// `npm run pictures -- [NAME…]` records the manual's screenshots from the built page.

import { pathToFileURL } from 'node:url';
import { inRoot } from '../lib/paths.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';

/** Each is a file in tests/pictures that exports `pictures`: an address and a recorder by name. */
const RECORDERS = ['explore', 'course', 'live', 'cart', 'edge'];

const load = (/** @type {string} */ path) => import(pathToFileURL(inRoot(path)).href);

/** @param {string[]} args */
export default async function pictures(args) {
  const names = args.filter((arg) => arg !== '--yes');
  await provisionBuild();
  const files = await Promise.all(RECORDERS.map((name) => load(`tests/pictures/${name}.mjs`)));
  const all = Object.assign({}, ...files.map((file) => file.pictures));
  const known = Object.keys(all);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown) throw new Trouble(`pictures: found ${unknown}, allowed ${known.join(', ')}`, 2);
  await ensureWasm();
  const { withSite } = await load('tests/bench/site.mjs');
  /** @type {(browser: import('@playwright/test').Browser, url: string) => Promise<void>} */
  const recordAll = async (browser, url) => {
    for (const name of names.length > 0 ? names : known) {
      const { query, record, width = 1200, height = 720, controlsClock } = all[name];
      const page = await browser.newPage({ colorScheme: 'dark', viewport: { width, height } });
      page.setDefaultTimeout(60_000);
      if (controlsClock) await page.clock.install();
      await page.goto(url + query);
      await record(page);
      await page.close();
    }
  };
  await withSite(recordAll);
}
