// Builds the node program, the worker and the site of the last release from the repository's history.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { inRoot, root } from '../../../tools/lib/paths.mjs';

const RELEASED_COMMIT = '371f6d3b';

/** Returns the program's path. */
export const releasedProgram = () =>
  built('target/edge/node.mjs', ['tools/run.mjs', 'node', '--help']);

/** Returns the worker's bundle and modules, as options of `startWorkerd`. */
export function releasedWorker() {
  // This compiles the modules.
  const folder = dirname(releasedProgram());
  const code = "import('./tools/lib/edge.mjs').then((edge) => edge.bundleWorker())";
  return {
    script: built('target/edge/worker.mjs', ['--eval', code]),
    readModule: (/** @type {string} */ name) => readFileSync(`${folder}/${name}_bg.wasm`),
  };
}

/** Returns the site's folder. */
export function releasedSite() {
  const script = "import('./tools/lib/page.mjs').then((page) => page.ensureQuickPage())";
  return dirname(built('dist/offline.js', ['--eval', script]));
}

/**
 * Returns the path of a file that Node builds. The first call takes minutes, and later ones reuse it.
 * @param {string} file
 * @param {string[]} args
 */
function built(file, args) {
  const cwd = inRoot(`target/released/${RELEASED_COMMIT}`);
  const path = `${cwd}/${file}`;
  if (existsSync(path)) return path;
  mkdirSync(cwd, { recursive: true });
  execFileSync('git', ['archive', RELEASED_COMMIT, '--output', `${cwd}/sources.tar`], {
    cwd: root,
  });
  execFileSync('tar', ['-xf', 'sources.tar'], { cwd });
  // The release expects Cargo's intermediate files in its target folder.
  const target = `${cwd}/target`;
  const env = { ...process.env, CARGO_TARGET_DIR: target, CARGO_BUILD_BUILD_DIR: target };
  execFileSync(process.execPath, args, { cwd, env });
  return path;
}
