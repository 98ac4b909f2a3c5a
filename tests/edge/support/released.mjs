// Builds the node program and the site of the last release from the repository's history.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { inRoot, root } from '../../../tools/lib/paths.mjs';

const RELEASED_COMMIT = '31ccc51a';

const cwd = inRoot(`target/released/${RELEASED_COMMIT}`);

/** Returns the program's path. */
export const releasedProgram = () =>
  built('target/edge/node.mjs', ['tools/run.mjs', 'node', '--help']);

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
  const path = `${cwd}/${file}`;
  if (existsSync(path)) return path;
  mkdirSync(cwd, { recursive: true });
  execFileSync('git', ['archive', RELEASED_COMMIT, '--output', `${cwd}/sources.tar`], {
    cwd: root,
  });
  execFileSync('tar', ['-xf', 'sources.tar'], { cwd });
  const env = { ...process.env, CARGO_TARGET_DIR: undefined };
  execFileSync(process.execPath, args, { cwd, env });
  return path;
}
