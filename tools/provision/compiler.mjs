// @ts-check
// Checks for the linker with which rustc builds programs for this machine.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { capture, which } from '../lib/process.mjs';
import { Trouble } from '../lib/trouble.mjs';

/** What each package manager calls it, in the order in which they are looked for. */
const LINES = [
  ['apt-get', 'sudo apt-get update && sudo apt-get install -y build-essential'],
  ['dnf', 'sudo dnf install -y gcc'],
  ['pacman', 'sudo pacman -S --needed base-devel'],
  ['zypper', 'sudo zypper install -y gcc'],
  ['apk', 'sudo apk add build-base'],
];

/** On Windows the check needs Rust, so `demandWindowsLinker` follows later. */
export function demandLinker() {
  if (process.platform === 'win32' || capture('cc', ['--version']).ok) return;
  const line = installLine();
  const advice = line ? `Install it with:\n\n    ${line}\n` : 'Install gcc or clang.';
  throw new Trouble(`A C linker (cc) is needed and was not found. ${advice}`);
}

function installLine() {
  if (process.platform === 'darwin') return 'xcode-select --install';
  const line = LINES.find(([manager]) => which(manager))?.[1];
  // A container has only root, and no sudo.
  return which('sudo') ? line : line?.replaceAll('sudo ', '');
}

/** Links an empty program, because Microsoft's linker is not on PATH: rustc searches for it. */
export async function demandWindowsLinker() {
  const folder = mkdtempSync(join(tmpdir(), 'linker-'));
  const source = join(folder, 'empty.rs');
  writeFileSync(source, 'fn main() {}');
  const { ok, err } = capture('rustc', [source, '--out-dir', folder]);
  await rm(folder, { recursive: true, maxRetries: 5 });
  if (ok) return;
  throw new Trouble(
    `Rust cannot link a program (${err.split(/\r?\n/)[0]}). ` +
      `Install Microsoft’s linker with:\n\n    ${buildToolsLine()}\n`,
  );
}

/** Returns the command that installs Microsoft's linker and the Windows SDK. */
export function buildToolsLine() {
  const parts = [
    'Workload.VCTools',
    ...(process.arch === 'arm64' ? ['Component.VC.Tools.ARM64'] : []),
  ];
  const added = parts.map((part) => `--add Microsoft.VisualStudio.${part}`).join(' ');
  const options = `--wait --passive ${added} --includeRecommended`;
  return `winget install Microsoft.VisualStudio.2022.BuildTools --override "${options}"`;
}
