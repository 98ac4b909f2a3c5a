// @ts-check
// The native Rust tests.

import { precompile, status } from '../lib/process.mjs';
import { cargoMetadata } from '../lib/target.mjs';
import { inTier } from './plan.mjs';

/** @typedef {import('./plan.mjs').Tier} Tier */

/** Always with plantable faults, so that the crate is compiled once. */
const TEST = ['test', '--features', 'saboteurs'];
/** Test programs outside the quick tier. A new program is in it. */
const SLOW = ['conformance', 'lessons', 'properties', 'released', 'saboteurs', 'simulation'];

/**
 * The unit tests are a second compilation of the whole crate. They are short, so without
 * optimisation they compile and run in half the time.
 */
const UNITS = ['--lib', '--config=profile.test.opt-level=0'];
/** The balance tests take longer than all other unit tests together, so they are in `rest`. */
const UNIT_FILTERS = { quick: ['--skip', 'balance_tests'], rest: ['balance_tests'], all: [] };

const SWARM_SECONDS = 150;
/** Longer runs are cut short: a ring overloaded by one hot key would take many minutes. */
const SWARM_EVENTS = 200_000;

/**
 * Returns the options of each `cargo test` command of a tier.
 * @param {Tier} tier
 * @param {string[]} args They replace the unit tests' filter. In `all`, they select the targets.
 * @returns {string[][]}
 */
export function commands(tier, args) {
  if (tier === 'all' && args.length > 0) return [args];
  const crate = cargoMetadata().packages.find(({ name }) => name === 'dynamo-playground');
  const names = crate.targets.filter(({ kind }) => kind.includes('test')).map(({ name }) => name);
  const tests = inTier(tier, names, (name) => !SLOW.includes(name)).map((name) => `--test=${name}`);
  const others = inTier(tier, ['--bins', '--examples'], (option) => option === '--bins');
  const units = args.length > 0 ? UNITS : [...UNITS, '--', ...UNIT_FILTERS[tier]];
  // `--doc` combines with no other target.
  const doc = tier === 'quick' ? [] : [['--doc']];
  return [[...others, ...tests], units, ...doc].map((options) => [...options, ...args]);
}

/**
 * @param {string[]} args
 * @param {Tier} tier
 */
export async function rust(args, tier) {
  let failed = 0;
  for (const options of commands(tier, args)) {
    // The release modules may be compiling, on one core, and every later part waits for them.
    const line = [...TEST, '--no-fail-fast', ...options];
    failed = (await status('cargo', line, { isBehind: true })) || failed;
  }
  return failed;
}

/** @returns {string[]} */
function referenceCommand() {
  const target = `${cargoMetadata().target_directory}/reference`;
  const crate = ['--manifest-path', 'tests/rust/reference/Cargo.toml', '--target-dir', target];
  return ['test', '--locked', ...crate];
}

/**
 * Compares the linearizability checker with Porcupine, and the crate's API with the last release.
 * @param {string[]} args
 */
export function reference(args) {
  return status('cargo', [...referenceCommand(), ...args]);
}

export const precompileReference = () => precompile([...referenceCommand(), '--no-run']);

/**
 * Runs only the tests that plant a fault and check that it is caught.
 * @param {string[]} args
 */
export async function saboteurs(args) {
  const units = await status('cargo', [...TEST, ...UNITS, 'planted']);
  return units || status('cargo', [...TEST, '--test', 'saboteurs', ...args]);
}

/**
 * Runs the swarm on new seeds, derived from the current time.
 * @param {string[]} args
 */
export function swarm(args) {
  const first = Math.floor(Date.now() / 1000) * 1000;
  const seeds = `${first}..${first + 1_000_000}`;
  console.log(`Running new seeds from ${first} for ${SWARM_SECONDS} seconds`);
  const limits = ['--seconds', `${SWARM_SECONDS}`, '--events', `${SWARM_EVENTS}`];
  return status('cargo', ['run', '--', 'swarm', '--seeds', seeds, ...limits, ...args]);
}
