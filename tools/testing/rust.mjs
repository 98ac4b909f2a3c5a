// @ts-check
// The native Rust tests.

import { readFileSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { inRoot, root } from '../lib/paths.mjs';
import { status } from '../lib/process.mjs';
import { cargoMetadata, targetFolder } from '../lib/target.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { covers, findTests, select } from './inventory.mjs';
import { TIERS } from './tiers.mjs';

/**
 * The unit tests are a second compilation of the whole crate. Those of the quick tier are short, so
 * without optimisation they compile and run in half the time.
 */
const UNITS = ['--lib', '--config=profile.test.opt-level=0'];
/** With this many files of the later tiers, optimisation pays. */
const SLOW_FILES_MIN = 4;
/** The layer check is a package of its own, because it does not need the crate compiled. */
const TIDY = 'tests/rust/tidy/';
const COMMAND_LINE = 'src/cli/';
/** The program that has all of `tests/rust` that needs no allocator, engine or build of its own. */
const NATIVE = 'tests/rust/main.rs';

const SWARM_SECONDS = 150;
/** Longer runs are cut short: a ring overloaded by one hot key would take many minutes. */
const SWARM_EVENTS = 200_000;

/** @typedef {import('../lib/process.mjs').Exec} Exec */
/** @typedef {{ cargo: string[], filter?: string[] }} Command `filter` goes to the test program. */

/** @param {string} file */
const isUnitTest = (file) => file.startsWith('src/') && !covers(COMMAND_LINE, file);

/** @param {string} file */
const moduleOf = (file) =>
  `${file.replace(/^src\/|^tests\/rust\/|(\/mod)?\.rs$/g, '').replaceAll('/', '::')}::`;

/** @param {string} file */
const isNative = (file) =>
  file.startsWith('tests/rust/') &&
  readFileSync(inRoot(NATIVE), 'utf8').includes(`mod ${moduleOf(file).split('::')[0]};`);

/**
 * Returns the cargo commands that run the tests of these files, and no others of the library or the native program.
 * @param {string[]} files
 * @returns {Command[]}
 */
export function commands(files) {
  const units = files.filter(isUnitTest);
  const slow = select(TIERS, 'rust', ['ci', 'release'], units).files;
  const lib = slow.length >= SLOW_FILES_MIN ? ['--lib'] : UNITS;
  const native = files.filter(isNative);
  const programs = files.filter(
    (file) => !isUnitTest(file) && !isNative(file) && !covers(TIDY, file),
  );
  return [
    ...(files.some((file) => covers(TIDY, file)) ? [{ cargo: ['test', '-p', 'tidy'] }] : []),
    ...(units.length > 0 ? [{ cargo: ['test', ...lib], filter: filterOf(units, isUnitTest) }] : []),
    ...(native.length > 0
      ? [{ cargo: ['test', '--test=native'], filter: filterOf(native, isNative) }]
      : []),
    ...(programs.length > 0 ? [{ cargo: ['test', ...targetsOf(programs)] }] : []),
  ];
}

/**
 * Selects a program's tests by their modules, with the shorter of the two possible lists.
 * @param {string[]} files
 * @param {(file: string) => boolean} isInProgram
 */
function filterOf(files, isInProgram) {
  const others = findTests().filter((file) => isInProgram(file) && !files.includes(file));
  if (files.length <= others.length) return files.map(moduleOf);
  return others.flatMap((file) => ['--skip', moduleOf(file)]);
}

/**
 * Returns cargo's options for the programs that these files belong to.
 * @param {string[]} files
 */
function targetsOf(files) {
  const { targets } = cargoMetadata().packages.find(({ name }) => name === 'dynamo-playground');
  const options = files.map((file) => {
    if (covers(COMMAND_LINE, file)) return '--bins';
    const target = targets.find(({ src_path }) => {
      const path = relative(root, src_path).replaceAll('\\', '/');
      return path !== NATIVE && covers(path.replace(/main\.rs$/, ''), file);
    });
    if (!target)
      throw new Trouble(
        `${file} belongs to no test program. Add it to ${NATIVE}, or a program to Cargo.toml.`,
      );
    return `--${target.kind[0]}=${target.name}`;
  });
  return [...new Set(options)];
}

/**
 * @param {string[]} files
 * @param {string[]} args Options of `cargo test`. If they name a target, they replace `files`.
 * @param {Exec} exec
 * @returns {Promise<number>} The exit status. It is a failure if no test ran.
 */
export async function rust(files, args, exec) {
  const hasTarget = args.some((arg) => /^--(lib|doc|(bin|example|test)s?)(=|$)/.test(arg));
  const isFiltered = args.includes('--') || args.some((arg) => !arg.startsWith('-'));
  let [failed, passed] = [0, 0];
  for (const { cargo, filter = [] } of hasTarget ? [{ cargo: ['test'] }] : commands(files)) {
    const line = [...cargo, '--no-fail-fast', ...args, ...(isFiltered ? [] : ['--', ...filter])];
    const { code, out } = await exec('cargo', line);
    failed ||= code;
    passed += [...out.matchAll(/^test result: ok\. [1-9]/gm)].length;
  }
  if (!failed && passed === 0 && !args.includes('--no-run')) throw new Trouble('No Rust test ran.');
  return failed;
}

/**
 * @param {string[]} args
 * @param {Exec} exec
 */
export async function doctests(args, exec) {
  return (await exec('cargo', ['test', '--doc', ...args])).code;
}

/**
 * Compares the linearizability checker with Porcupine.
 * @param {string[]} files
 * @param {string[]} args
 * @param {Exec} exec
 */
export async function reference(files, args, exec) {
  const manifest = ['--manifest-path', 'tests/rust/reference/Cargo.toml'];
  const tests = files.map((file) => `--test=${basename(file, '.rs')}`);
  const line = ['test', '--locked', ...manifest, '--target-dir', targetFolder(), ...tests, ...args];
  return (await exec('cargo', line)).code;
}

/**
 * Runs the swarm in both profiles on new seeds, derived from the current time.
 * @param {string[]} args
 */
export async function swarm(args) {
  const first = Math.floor(Date.now() / 1000) * 1000;
  const seeds = `${first}..${first + 1_000_000}`;
  console.log(`Running new seeds from ${first} for ${SWARM_SECONDS} seconds`);
  const limits = ['--seconds', `${SWARM_SECONDS / 2}`, '--events', `${SWARM_EVENTS}`];
  const command = ['run', '--', 'swarm', '--seeds', seeds, ...limits, ...args, '--profile'];
  return (
    (await status('cargo', [...command, 'paper'])) || status('cargo', [...command, 'production'])
  );
}
