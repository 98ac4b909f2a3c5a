/** Checks that a usable workerd is installed, and says how to install one. */

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { userShell } from '../shell.mjs';
import { StartError } from './start-error.mjs';
import { workerdPackage } from './workerd.mjs';

/** An older workerd crashes on a data folder that this one, or a later one, has opened. */
const OLDEST_VERSION = '1.20260703.1';
/** pnpm can keep a package outside the project that uses it, and does so for a global one. */
const PNPM_STORE = /[\\/]v\d+[\\/]links[\\/]/;
/** A current pnpm isolates each global installation, so workerd must be installed along with it. */
const PNPM_GLOBAL_GROUP = /[\\/]global[\\/]v\d+[\\/][\w-]+$/;
const PNPM_STATE = 'node_modules/.modules.yaml';
/** A current pnpm fails for an install script that is not approved. Version 9 lacks this flag. */
const ALLOW_BUILD = '--allow-build=workerd';
const WORKERD = 'workerd@latest';

/** Throws one line if workerd is missing, is too old, or cannot run on this system. */
export function checkWorkerd(advice: () => string, load = workerdPackage): void {
  let installed: ReturnType<typeof workerdPackage>;
  try {
    installed = load();
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'MODULE_NOT_FOUND') {
      throw new StartError(`edge needs the package workerd. ${advice()}`);
    }
    throw cannotRun(message);
  }
  const { default: program, version = '' } = installed;
  if (version.localeCompare(OLDEST_VERSION, 'en', { numeric: true }) < 0) {
    const found = version || 'an older one';
    throw new StartError(
      `edge needs workerd ${OLDEST_VERSION} or later, but found ${found}. ${advice()}`,
    );
  }
  checkLoads(program);
}

/** The package installs on every Linux, but its program needs a recent glibc. */
function checkLoads(program: string): void {
  const { error, status, signal, stderr } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  if (status === 0) return;
  // The kernel reports a missing dynamic loader as if the program itself were missing.
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT' && existsSync(program))
    throw cannotRun('it needs glibc, which systems such as Alpine Linux lack');
  throw cannotRun(
    error?.message || stderr.trim() || `it ended with ${signal ?? `status ${status}`}`,
  );
}

function cannotRun(message: string): StartError {
  const [cause] = message.trim().split('\n');
  const instead = 'Start Node processes instead; see docs/reference/real-rings.md.';
  return new StartError(`workerd cannot run here (${cause}). ${instead}`);
}

/**
 * Returns how to install workerd where the package in the folder `home` will find it. `started` is
 * the command's path, with its symbolic links.
 */
export function installAdvice(home: string, started: string, cwd = process.cwd()): string {
  const path = PNPM_STORE.test(home) ? started : home;
  const [project = path] = path.split(/[\\/](?:node_modules|\.pnpm|\.yarn)[\\/]/);
  const global = globalInstaller(project);
  if (global) return `Install it with: ${global}`;
  const where = project === cwd ? '' : ` in ${project}`;
  return `Install it${where} with: ${projectInstaller(project)} ${WORKERD}`;
}

/** Returns the command for a package that was installed globally, and undefined for any other. */
function globalInstaller(project: string): string | undefined {
  const { npm, quote } = userShell();
  const manifest = join(project, 'package.json');
  if (!existsSync(manifest)) return `${npm} install --global ${WORKERD}`;
  if (existsSync(join(project, '.pnpm'))) return `pnpm add --global ${WORKERD}`;
  if (!PNPM_GLOBAL_GROUP.test(project)) return undefined;
  const { dependencies } = JSON.parse(readFileSync(manifest, 'utf8'));
  const others = Object.entries(dependencies).filter(([name]) => name !== 'workerd');
  const group = [...others.map(([name, range]) => `${name}@${range}`), WORKERD];
  return `pnpm add --global ${ALLOW_BUILD} ${quote(group.join(','))}`;
}

/** Tells the package manager by its files, because the command may have been started without it. */
function projectInstaller(project: string): string {
  const has = (name: string) => existsSync(join(project, name));
  if (!has(PNPM_STATE)) return has('yarn.lock') ? 'yarn add' : `${userShell().npm} install`;
  const words = ['pnpm add'];
  if (has('pnpm-workspace.yaml')) words.push('--workspace-root');
  const isBefore10 = /\bpnpm@\d\./.test(readFileSync(join(project, PNPM_STATE), 'utf8'));
  if (!isBefore10) words.push(ALLOW_BUILD);
  return words.join(' ');
}
