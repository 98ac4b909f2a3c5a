// node_modules, held against the lock file.

import { existsSync, readFileSync } from 'node:fs';
import { inRoot } from '../lib/paths.mjs';
import { must } from '../lib/process.mjs';

/**
 * The page needs what www/package.json lists: a twentieth of all. Whoever asks for tests or checks
 * later gets the others then.
 */
export async function provisionPackages({ forPage = false } = {}) {
  if (isFresh(forPage)) return;
  // Whoever has the others keeps them: an editor needs them too.
  const isFew = forPage && !existsSync(inRoot('node_modules'));
  console.log(
    `Installing the npm packages ${isFew ? 'that the page needs' : 'in package-lock.json'} …`,
  );
  await must(
    'npm',
    ['ci', ...(isFew ? ['--omit=dev'] : []), '--no-audit', '--no-fund', '--loglevel=error'],
    'The npm packages named in package-lock.json could not be installed (npm ci); see above.',
  );
}

/** Is every package of the lock file there in its version? Optional ones may be absent. */
function isFresh(forPage) {
  const installed = inRoot('node_modules/.package-lock.json');
  if (!existsSync(installed)) return false;
  const there = packagesOf(installed);
  return Object.entries(packagesOf(inRoot('package-lock.json'))).every(
    ([path, { version, optional, dev }]) =>
      path === '' ||
      (forPage && dev) ||
      (there[path] ? there[path].version === version : optional === true),
  );
}

function packagesOf(path) {
  return JSON.parse(readFileSync(path, 'utf8')).packages;
}
