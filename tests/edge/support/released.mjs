// Builds the node program of the last release from the repository's history.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { inRoot, root } from '../../../tools/lib/paths.mjs';

const RELEASED_COMMIT = '31ccc51a';

/** Returns the program's path. The first call takes minutes, and later ones reuse its result. */
export function releasedProgram() {
  const cwd = inRoot(`target/released/${RELEASED_COMMIT}`);
  const program = `${cwd}/target/edge/node.mjs`;
  if (existsSync(program)) return program;
  mkdirSync(cwd, { recursive: true });
  execFileSync('git', ['archive', RELEASED_COMMIT, '--output', `${cwd}/sources.tar`], {
    cwd: root,
  });
  execFileSync('tar', ['-xf', 'sources.tar'], { cwd });
  const env = { ...process.env, CARGO_TARGET_DIR: undefined };
  execFileSync(process.execPath, ['tools/run.mjs', 'node', '--help'], { cwd, env });
  return program;
}
