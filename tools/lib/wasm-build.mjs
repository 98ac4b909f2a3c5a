// @ts-check
// Compiles the wasm modules and their JavaScript bindings into www/pkg.

import { copyFileSync, mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { buildArtifact } from './cargo.mjs';
import { withLock } from './lock.mjs';
import { inRoot, modules, pkg, wasmFile, wasmTarget } from './paths.mjs';
import { must, output } from './process.mjs';
import { cargoMetadata } from './target.mjs';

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
  return withCargoFolders(async () => {
    const [file, bindgen] = await all([compile(build), buildBindgen()]);
    const [first, ...others] = outputs;
    await bind(bindgen, file, first);
    for (const other of others) copyModule(first, other);
  });
}

/** @type {(from: Module, to: Module) => void} */
function copyModule(from, to) {
  for (const ending of ENDINGS)
    copyFileSync(`${pkg}/${from.name}${ending}`, `${pkg}/${to.name}${ending}`);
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
  return withCargoFolders(async (folder) => {
    const shared = `${folder}/modules/dependencies`;
    const [bindgen] = await all([buildBindgen(), compileDependencies(shared)]);
    await all(
      modules.map(async (one) => {
        const own = `${folder}/modules/${one.feature}`;
        await rm(own, { recursive: true, force: true });
        await cp(shared, own, { recursive: true, preserveTimestamps: true });
        await bind(bindgen, await compile({ ...one, env: confinedTo(own) }), one);
        await rm(own, { recursive: true });
        await optimise(one);
      }),
    );
  });
}

/** Returns the variables that keep a whole build in one folder, whatever the user has configured. */
const confinedTo = (/** @type {string} */ folder) => ({
  CARGO_TARGET_DIR: folder,
  CARGO_BUILD_BUILD_DIR: folder,
  CARGO_INCREMENTAL: '0',
});

/**
 * Cargo has no command for this, but rustc skips the crate when it gets `--version`. That only saves
 * time, so a failure is ignored: each module's build compiles what is missing, and reports errors.
 * @param {string} folder
 */
async function compileDependencies(folder) {
  mkdirSync(folder, { recursive: true });
  const args = cargoArguments({ ...modules[0], rustc: ['--version'] });
  await output('cargo', args, { env: confinedTo(folder) });
}

/**
 * Clones that share either of Cargo's folders take turns, or one could cache the other's module.
 * @param {(folder: string) => Promise<void>} work Receives the folder for intermediate files.
 */
function withCargoFolders(work) {
  const { target_directory: target, build_directory: build = target } = cargoMetadata();
  const inner = () => withLock('wasm-build', () => work(build), `${build}/locks`);
  return withLock('wasm-target', inner, `${target}/locks`);
}

/**
 * Like `Promise.all`, but waits after a failure, so that no program outlives the lock.
 * @type {<T extends unknown[] | []>(jobs: T) => Promise<{ [K in keyof T]: Awaited<T[K]> }>}
 */
const all = (jobs) => Promise.allSettled(jobs).then(() => Promise.all(jobs));

/** @type {(build: Build) => string[]} */
const cargoArguments = ({ feature, profile, rustc = [], isBehind }) => [
  // Cargo skips link-time optimisation if it also builds an rlib.
  ...['rustc', '--lib', '--crate-type', 'cdylib', '--no-default-features', '--features', feature],
  ...['--profile', profile, '--target', wasmTarget, ...(isBehind ? ['--quiet'] : [])],
  ...['--', ...rustc, ...(feature === 'peer' ? [] : SIMD)],
];

/**
 * @param {Build} build
 * @returns {Promise<string>} The path of the compiled module.
 */
async function compile(build) {
  const { profile, env, isBehind } = build;
  const run = () => buildArtifact('dynamo_playground', cargoArguments(build), { env, isBehind });
  let artifact = await run();
  // Cargo compares modification times, so it may have taken a changed source for an unchanged one.
  if (artifact.fresh) {
    const what = ['-p', 'dynamo-playground', '--profile', profile, '--target', wasmTarget];
    await must('cargo', ['clean', '--quiet', ...what], undefined, { env });
    artifact = await run();
  }
  return artifact.filenames.find((file) => file.endsWith('.wasm'));
}

/**
 * Runs at low priority: it is needed last, and can use the core that the crate leaves idle.
 * @returns {Promise<string>} The program's path.
 */
async function buildBindgen() {
  // Like the crate, it is always compiled again. That takes a second.
  utimesSync(inRoot('tools/bindgen/src/main.rs'), new Date(), new Date());
  const args = ['build', '--quiet', '-p', 'bindgen', '--profile', 'bindgen'];
  return (await buildArtifact('bindgen', args, { isBehind: true })).executable;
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
