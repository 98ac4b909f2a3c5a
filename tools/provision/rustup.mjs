// @ts-check
// Installs rustup with its own installer, if the user agrees.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { must, which } from '../lib/process.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { buildToolsLine } from './compiler.mjs';
import { consent } from './consent.mjs';

const isWindows = process.platform === 'win32';
const INSTALLER = isWindows
  ? `https://win.rustup.rs/${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}`
  : 'https://sh.rustup.rs';

/**
 * @param {string} version The toolchain to install with it.
 * @param {string} reason Why it is needed.
 */
export async function installRustup(version, reason) {
  const args = ['-y', '--profile', 'minimal', '--default-toolchain', version];
  // Another Rust, such as Homebrew's, remains the one that the user's shell finds.
  if (which('cargo')) args.push('--no-modify-path');
  const advice = manualSteps(args);
  if (!(await consent(`${reason}. Install Rust ${version} through rustup now?`))) {
    throw new Trouble(`${reason}. ${advice}`);
  }
  console.log(`Installing rustup and Rust ${version} …`);
  const installer = await fetchInstaller(advice);
  const folder = mkdtempSync(join(tmpdir(), 'rustup-'));
  const file = join(folder, isWindows ? 'rustup-init.exe' : 'rustup-init.sh');
  try {
    writeFileSync(file, installer, { mode: 0o700 });
    const [program, ...script] = isWindows ? [file] : ['sh', file];
    // Otherwise the installer prints an error about the other Rust, and then continues.
    const env = { RUSTUP_INIT_SKIP_PATH_CHECK: 'yes' };
    await must(program, [...script, ...args], `The Rust installer failed. ${advice}`, { env });
  } finally {
    await rm(folder, { recursive: true, maxRetries: 5 });
  }
}

/** @param {string[]} args The installer's arguments. */
function manualSteps(args) {
  if (isWindows) {
    const lines = `${buildToolsLine()}\n    winget install Rustlang.Rustup`;
    return `Install Microsoft’s linker and rustup with:\n\n    ${lines}\n`;
  }
  const line = `curl --proto '=https' --tlsv1.2 -sSf ${INSTALLER} | sh -s -- ${args.join(' ')}`;
  return `Install Rust through rustup with:\n\n    ${line}\n`;
}

/** @param {string} advice */
async function fetchInstaller(advice) {
  try {
    const response = await fetch(INSTALLER);
    if (!response.ok) throw new Error(`the server returned status ${response.status}`);
    return Buffer.from(await response.arrayBuffer());
  } catch (error) {
    const why = error.cause?.message ?? error.message;
    throw new Trouble(`${INSTALLER} could not be fetched: ${why}. ${advice}`);
  }
}
