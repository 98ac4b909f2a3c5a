// @ts-check
// Compiles the wasm modules and their JavaScript bindings into www/pkg.

import { cpSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { withLock } from './lock.mjs';
import { exe, inRoot, modules, pkg, wasmFile, wasmTarget } from './paths.mjs';
import { must } from './process.mjs';
import { targetFolder } from './target.mjs';

/** @typedef {(typeof modules)[number]} Module */
/**
 * @typedef {object} Build
 * @property {string} feature
 * @property {string} profile
 * @property {string[]} [rustc] Options for this crate alone.
 * @property {Record<string, string>} [env]
 * @property {boolean} [isBehind] Compile silently and at low priority, because the page is open.
 */

/** Of the files that make up a module. */
export const ENDINGS = ['.js', '.d.ts', '_bg.wasm', '_bg.wasm.d.ts'];

const QUICK = { feature: 'world,peer,swarm', profile: 'wasm-quick' };
/** The first incremental build takes twice as long, and each later one a few seconds. */
const INCREMENTAL = { CARGO_INCREMENTAL: '1', CARGO_PROFILE_WASM_QUICK_CODEGEN_UNITS: '256' };
/** SIMD halves the time of a run with a thousand nodes. Every supported browser has it. */
const SIMD = ['-C', 'target-feature=+simd128'];
const WASM_OPT = [
  '-O2',
  // A whole node in one function has too many locals, and gossip then takes two fifths longer.
  '--one-caller-inline-max-function-size=0',
  // The first kilobyte is the far end of the stack.
  '--low-memory-unused',
  '--strip-debug',
  '--strip-producers',
];

/** Builds only the simulator, unoptimised. It still runs every lesson faster than people watch. */
export function buildFirst() {
  const [world] = modules;
  return buildOnce({ ...QUICK, feature: world.feature, rustc: ['-C', 'opt-level=0'] }, [world]);
}

/**
 * Builds one lightly optimised module, which stands in for all three.
 * @param {{ isBehind: boolean, isIncremental: boolean }} options
 */
export function buildQuick({ isBehind, isIncremental }) {
  return buildOnce({ ...QUICK, isBehind, env: isIncremental ? INCREMENTAL : {} }, modules);
}

/**
 * @param {Build} build
 * @param {Module[]} outputs The result is written under each of their names.
 */
function buildOnce(build, outputs) {
  if (!build.isBehind) console.log('Building the wasm module …');
  return inTargetFolder(async (target) => {
    const [file, bindgen] = await all([compile(build, target), buildBindgen(target)]);
    const [first, ...others] = outputs;
    await bind(bindgen, file, first);
    for (const other of others) copyModule(first, other);
  });
}

/** @type {(from: Module, to: Module) => void} */
function copyModule(from, to) {
  for (const ending of ENDINGS)
    cpSync(`${pkg}/${from.name}${ending}`, `${pkg}/${to.name}${ending}`);
  const script = readFileSync(`${pkg}/${to.name}.js`, 'utf8');
  writeFileSync(
    `${pkg}/${to.name}.js`,
    script.replaceAll(`${from.name}_bg.wasm`, `${to.name}_bg.wasm`),
  );
}

/**
 * Builds the release modules side by side, because each uses only one core. Cargo locks its folder,
 * so each gets a folder of its own, with a copy of the compiled dependencies.
 */
export function buildRelease() {
  console.log('Building the release wasm modules …');
  return inTargetFolder(async (target) => {
    const env = { CARGO_INCREMENTAL: '0' };
    const shared = `${target}/modules/dependencies`;
    // With `--version`, rustc skips the crate itself.
    const dependencies = compile({ ...modules[0], env, rustc: ['--version'] }, shared);
    const [bindgen] = await all([buildBindgen(target), dependencies]);
    await all(
      modules.map(async (one) => {
        const own = `${target}/modules/${one.feature}`;
        rmSync(own, { recursive: true, force: true });
        cpSync(shared, own, { recursive: true, preserveTimestamps: true });
        await bind(bindgen, await compile({ ...one, env }, own), one);
        rmSync(own, { recursive: true });
        await optimise(one);
      }),
    );
  });
}

/**
 * Clones that share `CARGO_TARGET_DIR` take turns, or one could cache the other's module.
 * @param {(target: string) => Promise<void>} work
 */
function inTargetFolder(work) {
  const target = targetFolder();
  return withLock('wasm-target', () => work(target), `${target}/locks`);
}

/**
 * Like `Promise.all`, but waits after a failure, so that no program outlives the lock.
 * @type {<T>(jobs: Promise<T>[]) => Promise<T[]>}
 */
const all = (jobs) => Promise.allSettled(jobs).then(() => Promise.all(jobs));

/**
 * @param {Build} build
 * @param {string} target
 * @returns {Promise<string>} The path of the compiled module.
 */
async function compile({ feature, profile, rustc = [], env, isBehind }, target) {
  const file = `${target}/${wasmTarget}/${profile}/deps/dynamo_playground.wasm`;
  // Cargo compares modification times, so it could take a changed source for an unchanged one.
  rmSync(file, { force: true });
  const args = [
    ...(isBehind ? ['--quiet'] : []),
    // Cargo skips link-time optimisation if it also builds an rlib.
    ...['rustc', '--lib', '--crate-type', 'cdylib', '--no-default-features', '--features', feature],
    ...['--profile', profile, '--target', wasmTarget, '--target-dir', target],
    ...['--', ...rustc, ...(feature === 'peer' ? [] : SIMD)],
  ];
  await must('cargo', args, 'A wasm module failed to build; see above.', { env, isBehind });
  return file;
}

/**
 * Runs at low priority: it is needed last, and can use the core that the crate leaves idle.
 * @param {string} target
 * @returns {Promise<string>} The program's path.
 */
async function buildBindgen(target) {
  // Like the crate, it is always compiled again. That takes a second.
  utimesSync(inRoot('tools/bindgen/src/main.rs'), new Date(), new Date());
  const args = ['build', '--quiet', '-p', 'bindgen', '--profile', 'bindgen'];
  await must('cargo', args, 'tools/bindgen failed to build; see above.', { isBehind: true });
  return `${target}/bindgen/bindgen${exe}`;
}

/**
 * @param {string} bindgen
 * @param {string} file
 * @param {Module} output
 */
async function bind(bindgen, file, { name }) {
  mkdirSync(pkg, { recursive: true });
  await must(bindgen, [file, pkg, name], `bindgen failed on ${name}.`);
}

/**
 * Uses npm's wasm-opt, because an old one of the system writes a module that cannot start.
 * @param {Module} one
 */
async function optimise(one) {
  console.log(`Optimising ${one.name} …`);
  const [program, file] = [inRoot('node_modules/binaryen/bin/wasm-opt'), wasmFile(one)];
  const args = [program, ...WASM_OPT, file, '-o', file];
  await must(process.execPath, args, 'wasm-opt failed; see above.');
}
