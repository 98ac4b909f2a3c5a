// @ts-check
// Mutation testing of the decision logic: `npm run soak -- mutants [rust|www] [ARGUMENTS]`.

import { inRoot } from '../lib/paths.mjs';
import { must, status } from '../lib/process.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionBuild } from '../provision/all.mjs';
import { demandCargoTool } from '../provision/cargotools.mjs';

const RUST_FILES = ['data', 'protocol', 'node', 'host', 'sim/history', 'sim/search']
  .map((folder) => `src/${folder}/**`)
  .concat('src/sim/scenario/tokens.rs');

/**
 * Runs both tools, or the named one with further arguments. Arguments alone go to cargo-mutants.
 * @param {string[]} args
 * @returns {Promise<number>} The exit status.
 */
export async function mutants(args) {
  if (args[0] === 'www') return stryker(args.slice(1));
  if (args.length > 0) return cargoMutants(args[0] === 'rust' ? args.slice(1) : args);
  return Math.max(await cargoMutants([]), await stryker([]));
}

/** @param {string[]} args */
async function cargoMutants(args) {
  const program = await demandCargoTool('cargo-mutants');
  const files = RUST_FILES.map((file) => `--file=${file}`);
  const excluded = ['--exclude=**/*tests.rs', '--exclude=**/tests/**'];
  const options = ['--no-shuffle', '--output=target/mutants'];
  const tests = ['--lib', '--test=native'].map((option) => `--cargo-arg=${option}`);
  return status(program, ['mutants', ...options, ...files, ...excluded, ...tests, ...args]);
}

/** @param {string[]} args */
async function stryker(args) {
  await provisionBuild();
  await ensureWasm();
  const folder = inRoot('tests/mutation');
  await must('npm', ['ci'], 'Stryker could not be installed; see above.', { cwd: folder });
  const program = `${folder}/node_modules/@stryker-mutator/core/bin/stryker.js`;
  return status(process.execPath, [program, 'run', `${folder}/stryker.config.mjs`, ...args]);
}
