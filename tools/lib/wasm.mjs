// @ts-check
// The wasm modules and their JavaScript faces in www/pkg, built only when their sources changed.
// Three, from one crate: whoever plays the simulation does not wait for what real rings need, or
// hostile runs.

import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { writeEach } from './each.mjs';
import { fingerprint } from './files.mjs';
import { writeLimits } from './limits.mjs';
import { withLock } from './lock.mjs';
import { writeNames } from './names.mjs';
import { exe, inRoot, modules, pkg, wasmFile, wasmTarget } from './paths.mjs';
import { must } from './process.mjs';
import { checkModule } from './smoke.mjs';
import { targetFolder } from './target.mjs';

const SOURCES = ['src', 'Cargo.toml', 'Cargo.lock', 'rust-toolchain.toml'];
const RECIPE = ['bindgen', 'lib/names.mjs', 'lib/paths.mjs', 'lib/types.mjs', 'lib/wasm.mjs'];
const INPUTS = [...SOURCES, ...RECIPE.map((path) => `tools/${path}`)];

// Beside the package, not in it: what is in www/pkg is what a page may load.
const STAMP = inRoot('target/wasm.stamp');
const LOCK = 'wasm-modules';

/**
 * Builds what is stale. `optimised` demands the release modules, which users load. Otherwise one
 * quickly compiled module stands in for all three, unless the release modules are up to date.
 * @param {{ optimised?: boolean, isBehind?: boolean }} options
 */
export function ensureWasm({ optimised = false, isBehind = false } = {}) {
  return withLock(LOCK, async () => {
    const inputs = fingerprint(INPUTS);
    const there = readStamp();
    const isFresh = hasEveryModule() && there?.inputs === inputs;
    if (isFresh && (there.optimised || !optimised)) return writeEach();
    // The stamp returns only once the new modules have been seen to start.
    rmSync(STAMP, { force: true });
    await (optimised ? buildRelease() : build(QUICK, modules, { isBehind }));
    await finish({ inputs, optimised }, modules);
  });
}

const hasEveryModule = () => modules.every((one) => existsSync(wasmFile(one)));

/** What was written is seen to start, and then it counts. */
async function finish(stamp, written) {
  writeEach();
  for (const one of written) await checkModule(one);
  mkdirSync(inRoot('target'), { recursive: true });
  writeFileSync(STAMP, JSON.stringify(stamp));
}

/**
 * For whoever waits for the page. In a fresh clone it builds the world's module alone, as fast as
 * it can, which is enough to open the page, and returns a function that builds all of them.
 * Otherwise it builds what is stale. Cargo fetches the few crates that this needs itself.
 */
export async function ensureWorld() {
  const isFirst = await withLock(LOCK, async () => {
    if (hasEveryModule()) return false;
    const [world] = modules;
    await build(FIRST, [world]);
    await checkModule(world);
    return true;
  });
  if (isFirst) return () => ensureWasm({ isBehind: true });
  await ensureWasm();
  return undefined;
}

function readStamp() {
  return existsSync(STAMP) ? JSON.parse(readFileSync(STAMP, 'utf8')) : undefined;
}

/** @typedef {{ name: string, feature: string, profile: string }} Module */
/** @typedef {{ feature: string, profile: string, rustc?: string[] }} Build */

/**
 * Compiles one development build and writes it under the name of each of `outputs`.
 * @param {Build} one
 * @param {Module[]} outputs
 */
async function build(one, outputs, { isBehind = false } = {}) {
  if (!isBehind) console.log('Building the wasm module …');
  const [file] = await Promise.all([compile(one, isBehind), buildBindgen()]);
  for (const output of outputs) await bind(file, output);
  writeNames();
}

/**
 * Modules of one profile share an output folder, so their dependencies are compiled once. They take
 * turns in it, and wasm-opt works on one while cargo compiles the next.
 */
async function buildRelease() {
  console.log('Building the release wasm modules …');
  /** @type {Record<string, Promise<string>>} */
  const lastOfProfile = {};
  const builds = modules.map(async (one) => {
    const compiled = Promise.resolve(lastOfProfile[one.profile]).then(async () => {
      const file = await compile(one, false);
      // The next module overwrites cargo's output.
      const copy = file.replace(/wasm$/, `${one.feature}.wasm`);
      copyFileSync(file, copy);
      return copy;
    });
    lastOfProfile[one.profile] = compiled;
    const [file] = await Promise.all([compiled, buildBindgen()]);
    await bind(file, one);
    await optimise(one);
  });
  await Promise.all(builds);
  writeNames();
}

/**
 * @param {Build} one
 * @param {boolean} isBehind Compile silently and at low priority, because the page is open.
 * @returns {Promise<string>} The path of the compiled module.
 */
async function compile(one, isBehind) {
  writeLimits();
  const target = targetFolder();
  const args = [...(isBehind ? ['--quiet'] : []), ...building(one)];
  await must('cargo', args, 'A wasm module failed to build; see above.', {
    env: envOf(one, target),
    isBehind,
  });
  return moduleOf(one, target);
}

/** @type {Promise<void> | undefined} */
let bindgenBuilt;

/** Builds tools/bindgen once per process, so that no later build waits for cargo's lock on it. */
export function buildBindgen() {
  bindgenBuilt ??= must(
    'cargo',
    ['build', '-p', 'bindgen'],
    'tools/bindgen failed to build; see above.',
  );
  return bindgenBuilt;
}

/**
 * Writes a compiled module and its JavaScript bindings to www/pkg.
 * @param {string} file
 * @param {Module} output
 */
async function bind(file, { name }) {
  mkdirSync(pkg, { recursive: true });
  const program = `${targetFolder()}/debug/bindgen${exe}`;
  await must(program, [file, pkg, name], `bindgen failed on ${name}.`);
}

const QUICK = { feature: 'world,peer,swarm', profile: 'wasm-quick' };
// The world's alone, and as it is written: it plays every lesson faster than people watch. In the
// same profile, so what it is built on is compiled once.
const FIRST = { ...QUICK, feature: 'world', rustc: ['-C', 'opt-level=0'] };

const moduleOf = (one, target) => `${target}/${wasmTarget}/${one.profile}/dynamo_playground.wasm`;

/**
 * Whoever builds the quick module again has changed something, and will do so again: the second
 * build takes twice as long as the first, and each one after it a few seconds.
 */
function envOf(one, target) {
  const isThere = existsSync(moduleOf(one, target)) && hasEveryModule();
  if (one !== QUICK || !isThere) return {};
  return { CARGO_INCREMENTAL: '1', CARGO_PROFILE_WASM_QUICK_CODEGEN_UNITS: '256' };
}

function building(one) {
  const what = ['--lib', '--no-default-features', '--features', one.feature];
  const rustc = ['--', ...(one.rustc ?? []), ...(one.feature === 'peer' ? [] : SIMD)];
  // Cargo skips link-time optimisation if it also builds an rlib.
  const command = ['rustc', '--crate-type', 'cdylib'];
  return [...command, '--profile', one.profile, ...what, '--target', wasmTarget, ...rustc];
}

// SIMD halves the time of a run with a thousand nodes. Every supported browser has it.
const SIMD = ['-C', 'target-feature=+simd128'];

// What has one caller is not put into it: a whole node in one function has more locals than any
// engine finds registers for, and gossip then takes two fifths longer.
const NO_GIANTS = '--one-caller-inline-max-function-size=0';

// The first kilobyte is the far end of the stack: nothing stands there.
const LOW_END = '--low-memory-unused';

/** npm's wasm-opt, never the system's: an old one writes a module that throws when it starts. */
async function optimise(one) {
  console.log(`Optimising ${one.name} …`);
  const how = ['-O2', NO_GIANTS, LOW_END, '--strip-debug', '--strip-producers'];
  await wasmOpt(wasmFile(one), how);
}

async function wasmOpt(file, how) {
  const args = [inRoot('node_modules/binaryen/bin/wasm-opt'), ...how, file, '-o', file];
  await must(process.execPath, args, 'wasm-opt failed; see above.');
}
