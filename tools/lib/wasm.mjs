// @ts-check
// Keeps www/pkg up to date, from the user's cache or else by a build. One crate gives three modules,
// so that the simulation does not download what real rings or experiments need.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { cacheFolder, readEntry, writeEntry } from './cache.mjs';
import { writeEach } from './each.mjs';
import { writeLimits } from './limits.mjs';
import { withLock } from './lock.mjs';
import { writeNames } from './names.mjs';
import { inRoot, modules, pkg } from './paths.mjs';
import { checkModule } from './smoke.mjs';
import { buildFirst, buildQuick, buildRelease, ENDINGS } from './wasm-build.mjs';
import { editTimes, inputsHash } from './wasm-inputs.mjs';

/** @typedef {{ inputs: string, optimised: boolean }} Stamp Says what www/pkg holds. */

const STAMP = inRoot('target/wasm.stamp');
const LOCK = 'wasm-modules';
const OUTPUTS = modules.flatMap(({ name }) => ENDINGS.map((ending) => name + ending));

const hasEveryModule = () => OUTPUTS.every((name) => existsSync(`${pkg}/${name}`));

/** The two kinds are cached apart, so that a day of edits does not evict the release modules. */
const cacheOf = (/** @type {Stamp} */ { optimised }) =>
  cacheFolder(`modules/${optimised ? 'release' : 'quick'}`);

/**
 * `optimised` demands the release modules, which users load. Otherwise the quick module will do.
 * `afresh` compiles even what is up to date or cached.
 * @param {{ optimised?: boolean, afresh?: boolean, isBehind?: boolean }} options
 */
export function ensureWasm({ optimised = false, afresh = false, isBehind = false } = {}) {
  return withLock(LOCK, async () => {
    const edits = editTimes();
    const wanted = { inputs: inputsHash(), optimised };
    if (!afresh && isPresent(wanted)) return writeDerived();
    if (!afresh && (await restore(wanted))) return;
    await rm(STAMP, { force: true });
    // Somebody who has changed the crate once will do so again.
    await (optimised ? buildRelease() : buildQuick({ isBehind, isIncremental: hasEveryModule() }));
    await complete();
    // After an edit during the build, the modules may match neither version of the sources.
    if (editTimes() !== edits || inputsHash() !== wanted.inputs) return;
    writeFileSync(STAMP, JSON.stringify(wanted));
    /** @type {import('./cache.mjs').Files} */
    const files = OUTPUTS.map((name) => [name, readFileSync(`${pkg}/${name}`)]);
    await writeEntry(cacheOf(wanted), wanted.inputs, files);
  });
}

/**
 * Provides enough to open the page. If that is the simulator alone, it returns a function that builds
 * the rest. Cargo fetches the few crates that this needs itself.
 */
export async function ensureWorld() {
  const isFirst = await withLock(LOCK, async () => {
    if (hasEveryModule()) return false;
    if (await restore({ inputs: inputsHash(), optimised: false })) return false;
    await rm(STAMP, { force: true });
    await buildFirst();
    writeNames();
    await checkModule(modules[0]);
    return true;
  });
  if (isFirst) return () => ensureWasm({ isBehind: true });
  await ensureWasm();
  return undefined;
}

/** @type {(wanted: Stamp) => Stamp[]} The builds that will do, best first. */
const acceptable = (wanted) =>
  wanted.optimised ? [wanted] : [{ ...wanted, optimised: true }, wanted];

/** @param {Stamp} wanted */
function isPresent(wanted) {
  const stamp = hasEveryModule() && existsSync(STAMP) && readFileSync(STAMP, 'utf8');
  return acceptable(wanted).some((one) => JSON.stringify(one) === stamp);
}

/**
 * @param {Stamp} wanted
 * @returns {Promise<boolean>} Whether the cache had the modules.
 */
async function restore(wanted) {
  for (const stamp of acceptable(wanted)) {
    const files = readEntry(cacheOf(stamp), stamp.inputs);
    if (!files) continue;
    console.error(`Using the wasm modules cached in ${cacheOf(stamp)}`);
    await rm(STAMP, { force: true });
    mkdirSync(pkg, { recursive: true });
    for (const [name, content] of files) writeFileSync(`${pkg}/${name}`, content);
    await complete();
    writeFileSync(STAMP, JSON.stringify(stamp));
    return true;
  }
  return false;
}

/** Throws unless each module starts. */
async function complete() {
  writeDerived();
  await Promise.all(modules.map(checkModule));
}

/** These take milliseconds, so they are neither cached nor covered by the stamp. */
function writeDerived() {
  writeLimits();
  writeNames();
  writeEach();
}
