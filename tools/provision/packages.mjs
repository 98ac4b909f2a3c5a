// node_modules, held against the lock file.

import { existsSync, readFileSync } from 'node:fs';
import { withLock } from '../lib/lock.mjs';
import { inRoot } from '../lib/paths.mjs';
import { must } from '../lib/process.mjs';

/**
 * Installs the missing packages. The page and a node need no development package.
 * @param {{ omitDev?: boolean }} options
 */
export function provisionPackages({ omitDev = false } = {}) {
  return withLock('npm-packages', async () => {
    if (isFresh(omitDev)) return;
    const isBare = !existsSync(inRoot('node_modules'));
    const isFew = omitDev && isBare;
    console.log(
      `Installing the npm packages ${isFew ? 'that the page and the nodes need' : 'in package-lock.json'} …`,
    );
    // `npm ci` first empties node_modules, from which `npm start` may be serving the page.
    const command = isBare ? ['ci'] : ['install', '--no-save'];
    // The install scripts of workerd, Deno and sharp fail on some systems. Where these packages have
    // a build, they find it without their scripts.
    const options = ['--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'];
    await must(
      'npm',
      [...command, ...(isFew ? ['--omit=dev'] : []), ...options],
      `The npm packages in package-lock.json could not be installed (npm ${command[0]}); see above.`,
    );
  });
}

/** Is every package of the lock file there in its version? Optional ones may be absent. */
function isFresh(omitDev) {
  const installed = inRoot('node_modules/.package-lock.json');
  if (!existsSync(installed)) return false;
  const there = packagesOf(installed);
  return Object.entries(packagesOf(inRoot('package-lock.json'))).every(
    ([path, { version, optional, dev, extraneous }]) =>
      path === '' ||
      // npm can list an optional peer in the lock file, and never install it.
      extraneous ||
      (omitDev && dev) ||
      (there[path] ? there[path].version === version : optional === true),
  );
}

function packagesOf(path) {
  return JSON.parse(readFileSync(path, 'utf8')).packages;
}
