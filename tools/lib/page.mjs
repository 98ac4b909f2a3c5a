// @ts-check
// The built page in dist/.

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { provisionBuild } from '../provision/all.mjs';
import { fingerprint } from './files.mjs';
import { withLock } from './lock.mjs';
import { dist, inRoot } from './paths.mjs';
import { tool } from './process.mjs';
import { Trouble } from './trouble.mjs';
import { ensureWasm } from './wasm.mjs';

const STAMP = inRoot('target/page.stamp');
const MANUAL = ['docs', 'README.md', 'CONTRIBUTING.md', 'CHANGELOG.md'];
// dist/ counts too, because other commands write it.
const INPUTS = ['www', 'src/sim/scenario/schema.json', 'package-lock.json', 'dist', ...MANUAL];

/**
 * @typedef {object} Publication
 * @property {string} [url] Where the site will be, for previews of its links.
 * @property {string} [repository] The web address of its source.
 */

/** @param {Publication} [publication] */
export async function buildPage(publication) {
  await provisionBuild();
  await ensureWasm({ optimised: true });
  console.log('Building the page …');
  await writePage(publication);
}

/**
 * Keeps the checkout from which a site may be published. Vite would use `rmSync`, which fails on
 * Windows under a path such as `José`.
 * @param {string} folder
 */
export async function emptySite(folder) {
  for (const name of existsSync(folder) ? readdirSync(folder) : []) {
    if (name !== '.git') await rm(`${folder}/${name}`, { recursive: true, force: true });
  }
}

/**
 * Builds with the modules that are in www/pkg.
 * @param {Publication} [publication]
 */
export async function writePage({ url, repository = '' } = {}) {
  await emptySite(dist);
  const args = ['build', 'www', '--config', 'www/vite.config.ts', '--logLevel', 'warn'];
  const env = { ...(url && { SITE_URL: url }), SITE_REPOSITORY: repository };
  if ((await tool('vite', args, { env })) !== 0)
    throw new Trouble('The page failed to build; see above.');
  // In a clone that npm made to pack it, nothing has been built yet.
  mkdirSync(inRoot('target'), { recursive: true });
  writeFileSync(STAMP, fingerprint(INPUTS));
}

/** Builds it when its sources changed. */
export const ensurePage = () => ensureBuilt(true);

/** The same, but quickly compiled modules will do. */
export const ensureQuickPage = () => ensureBuilt(false);

/** @param {boolean} optimised */
async function ensureBuilt(optimised) {
  await provisionBuild();
  await ensureWasm({ optimised });
  await refreshPage();
}

/** Builds dist/ from the modules in www/pkg, unless it is up to date. */
export function refreshPage({ afresh = false } = {}) {
  return withLock('site', async () => {
    if (!afresh && existsSync(STAMP) && readFileSync(STAMP, 'utf8') === fingerprint(INPUTS)) return;
    console.log('Building the page …');
    await writePage();
  });
}
