// @ts-check
// Everything that decides the bytes of the wasm modules.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { filesUnder, fingerprint } from './files.mjs';
import { inRoot, root } from './paths.mjs';
import { capture } from './process.mjs';

const SOURCES = ['src', 'Cargo.toml', 'Cargo.lock', 'rust-toolchain.toml'];
const RECIPE = ['tools/bindgen', 'tools/lib/paths.mjs', 'tools/lib/wasm-build.mjs'];
/** The modules' profiles inherit from `release`. */
const VARIABLES = /RUSTFLAGS$|^RUSTC|^CARGO_(BUILD_RUSTC|PROFILE_(RELEASE|WASM)_|TARGET_WASM32_)/;

/** @returns {string} A hash that is the same in every clone with the same inputs. */
export function inputsHash() {
  const { packages } = JSON.parse(readFileSync(inRoot('package-lock.json'), 'utf8'));
  const inputs = [
    fingerprint([...SOURCES, ...RECIPE]),
    capture(process.env.RUSTC ?? 'rustc', ['-vV']).out,
    packages['node_modules/binaryen'].version,
    Object.entries(process.env)
      .filter(([name]) => VARIABLES.test(name))
      .sort(),
    cargoConfigurations(),
  ];
  return createHash('sha256').update(JSON.stringify(inputs)).digest('hex');
}

/** @returns {string} A text that changes with each edit of the crate, even one that is undone. */
export const editTimes = () =>
  SOURCES.flatMap((path) => filesUnder(path))
    .map((path) => statSync(inRoot(path)).mtimeMs)
    .join();

/** @returns {string[]} The text of each configuration file that cargo reads here. */
function cargoConfigurations() {
  const home = process.env.CARGO_HOME ?? join(homedir(), '.cargo');
  const folders = new Set([...withParents(root).map((path) => join(path, '.cargo')), home]);
  return [...folders]
    .flatMap((folder) => [join(folder, 'config.toml'), join(folder, 'config')])
    .filter(existsSync)
    .map((path) => readFileSync(path, 'utf8'));
}

/** @type {(path: string) => string[]} */
const withParents = (path) =>
  dirname(path) === path ? [path] : [path, ...withParents(dirname(path))];
