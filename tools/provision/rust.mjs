// @ts-check
// Puts a Rust on this process's PATH that can build the wasm modules.

import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { withLock } from '../lib/lock.mjs';
import { exe, inRoot, wasmTarget } from '../lib/paths.mjs';
import { capture, isProgram, must, which } from '../lib/process.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { demandWindowsLinker } from './compiler.mjs';
import { installRustup } from './rustup.mjs';

const PINNED = /channel\s*=\s*"([^"]+)"/.exec(
  readFileSync(inRoot('rust-toolchain.toml'), 'utf8'),
)[1];
/** Where rustup installs itself and its proxies. A shell that was opened earlier lacks it. */
const PROXIES = join(process.env.CARGO_HOME ?? join(homedir(), '.cargo'), 'bin');

export async function provisionRust() {
  await withLock('rust-toolchain', async () => {
    const isOwnChoice = !findRustup() || process.env.RUSTUP_TOOLCHAIN;
    const problem = isOwnChoice ? whyUnusable() : undefined;
    if (!isOwnChoice || problem) await usePinned(problem);
  });
  if (process.platform === 'win32') await demandWindowsLinker();
}

/**
 * Installs a component that a minimal toolchain lacks.
 * @param {'rustfmt' | 'clippy'} component
 */
export async function provisionComponent(component) {
  const isInstalled = () =>
    probe(component === 'clippy' ? 'clippy-driver' : component, '--version');
  if (isInstalled()) return;
  await withLock('rust-toolchain', async () => {
    if (!findRustup()) await usePinned(`${component} was not found`);
    if (!isInstalled()) await download(component, ['component', 'add', component]);
  });
}

/**
 * Returns a program's output, or '' if it fails. By default, rustup's proxies would first download a
 * missing toolchain, and nobody would see that.
 * @param {string} program
 * @param {string[]} args
 */
function probe(program, ...args) {
  const { ok, out } = capture(program, args, { env: { RUSTUP_AUTO_INSTALL: '0' } });
  return ok ? out.trim() : '';
}

const activeSysroot = () => probe('rustc', '--print', 'sysroot');
const pinnedSysroot = () => probe('rustup', 'run', PINNED, 'rustc', '--print', 'sysroot');

/** @param {string} sysroot */
const hasTarget = (sysroot) => existsSync(join(sysroot, 'lib/rustlib', wasmTarget, 'lib'));

/** @param {string} folder */
function prependToPath(folder) {
  process.env.PATH = `${folder}${delimiter}${process.env.PATH}`;
}

/** Returns rustup's path, and adds its folder to PATH if necessary. */
function findRustup() {
  if (!which('rustup') && isProgram(join(PROXIES, `rustup${exe}`))) prependToPath(PROXIES);
  return which('rustup');
}

/** @returns {string | undefined} Why the Rust on PATH cannot build the modules, if it cannot. */
function whyUnusable() {
  const version = /\d+\.\d+\.\d+/.exec(probe('rustc', '--version'))?.[0];
  if (!version || !which('cargo')) return 'Rust was not found';
  const rust = `Rust ${version} in ${dirname(which('rustc'))}`;
  if (version.localeCompare(PINNED, 'en', { numeric: true }) < 0) return `${rust} is too old`;
  return hasTarget(activeSysroot()) ? undefined : `${rust} lacks the target ${wasmTarget}`;
}

/**
 * Installs the toolchain of rust-toolchain.toml, and puts it before any other, such as Homebrew's.
 * @param {string} [reason] Why rustup is needed, in case it is missing.
 */
async function usePinned(reason) {
  process.env.RUSTUP_TOOLCHAIN = PINNED;
  if (!findRustup()) await installRustup(PINNED, reason);
  if (!findRustup()) throw new Trouble(`The Rust installer ran, but ${PROXIES} has no rustup.`);
  if (!pinnedSysroot()) {
    const parts = ['--profile', 'minimal', '-c', 'rustfmt', '-c', 'clippy', '-t', wasmTarget];
    // By default, this command also replaces the user's rustup with the newest.
    await download(`Rust ${PINNED}`, [
      'toolchain',
      'install',
      PINNED,
      '--no-self-update',
      ...parts,
    ]);
  }
  const sysroot = pinnedSysroot();
  if (!hasTarget(sysroot))
    await download(`the target ${wasmTarget}`, ['target', 'add', wasmTarget]);
  // The proxies are preferred, because they also set the path of the toolchain's libraries.
  for (const folder of [PROXIES, join(sysroot, 'bin')]) {
    if (activeSysroot() === sysroot) break;
    prependToPath(folder);
  }
  const problem = whyUnusable();
  if (problem) throw new Trouble(`${problem}. Reinstall the toolchain ${PINNED} with rustup.`);
}

/**
 * @param {string} what
 * @param {string[]} args rustup's arguments.
 */
function download(what, args) {
  console.log(`Installing ${what} …`);
  return must(
    'rustup',
    args,
    `rustup could not install ${what}. Check the network, and try again.`,
  );
}
