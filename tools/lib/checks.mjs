// @ts-check
// Static checks: formatting, lints and types. `npm run fix` applies what the tools can repair.

import { provisionComponent } from '../provision/rust.mjs';
import { filesUnder } from './files.mjs';
import { wasmTarget } from './paths.mjs';
import { status, tool } from './process.mjs';
import { writeScenarioTypes } from './scenario-types.mjs';

const DENY = ['--', '-D', 'warnings'];
// The module and the programs of its tests; there is no command line.
const WASM = ['--target', wasmTarget, '--lib', '--tests'];
const MEND = ['--fix', '--allow-dirty', '--allow-staged'];
const SCHEMA = ['test', '--quiet', '--lib', 'schema'];
// Checked apart from the rest, because their few lines depend on 150 crates.
const TOOLS = ['-p', 'bindgen', '-p', 'runner'];
const HOST = ['-p', 'dynamo-playground', '-p', 'tidy', '--all-targets'];
// The saboteurs belong to no target of this workspace, so cargo would not find their files.
const SABOTEURS = ['--', ...filesUnder('tests/rust/saboteurs', '.rs')];

/** @returns {Promise<number>} The exit status of rustfmt and Biome, which compile nothing. */
export async function lint() {
  const rustfmt = await status('cargo', ['fmt', '--all', '--check', ...SABOTEURS]);
  return (await tool('biome', ['check', '--error-on-warnings', '.'])) || rustfmt;
}

/**
 * @param {import('./process.mjs').Exec} exec
 * @returns {Promise<number>} The exit status of clippy for this machine and for wasm.
 */
export async function clippy(exec) {
  await provisionComponent('clippy');
  const host = await exec('cargo', ['clippy', ...HOST, ...DENY]);
  return (await exec('cargo', ['clippy', ...WASM, ...DENY])).code || host.code;
}

/**
 * @param {import('./process.mjs').Exec} exec
 * @returns {Promise<number>} The exit status of clippy for the crates under `tools/`.
 */
export async function clippyTools(exec) {
  await provisionComponent('clippy');
  return (await exec('cargo', ['clippy', ...TOOLS, ...DENY])).code;
}

/**
 * @param {import('./process.mjs').Exec} exec
 * @returns {Promise<number>} The exit status of rustdoc, with warnings as errors.
 */
export async function rustdoc(exec) {
  // The program has the library's name and would overwrite its pages.
  const args = ['doc', '--lib', '--no-deps', '--document-private-items'];
  return (await exec('cargo', args, { env: { RUSTDOCFLAGS: '-D warnings' } })).code;
}

/** @returns {Promise<number>} The exit status of tsc over every project. */
export async function typecheck() {
  const projects = ['www', 'tools', 'tests/e2e']
    .flatMap((folder) => filesUnder(folder, '/tsconfig.json'))
    .filter((path) => !path.includes('/node_modules/'));
  let failed = 0;
  for (const project of projects) {
    failed = (await tool('tsc', ['--noEmit', '-p', project])) || failed;
  }
  if (failed === 0) console.log(`✓ types of ${projects.length} projects`);
  return failed;
}

export const FIX = [
  ['clippy', () => status('cargo', ['clippy', ...MEND, ...HOST])],
  ['clippy wasm32', () => status('cargo', ['clippy', ...MEND, ...WASM])],
  ['rustfmt', () => status('cargo', ['fmt', '--all', ...SABOTEURS])],
  ['scenario schema', () => status('cargo', SCHEMA, { env: { UPDATE_SCHEMA: '1' } })],
  ['scenario types', writeScenarioTypes],
  ['biome', () => tool('biome', ['check', '--write', '.'])],
];
