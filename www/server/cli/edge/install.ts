/** Checks that a usable workerd is installed, and says how to install one. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { userShell } from '../shell.mjs';
import { StartError } from './start-error.mjs';
import { workerdPackage } from './workerd.mjs';
import { COMPATIBILITY_DATE } from './workerd-config.mjs';

/** workerd's versions are dates. */
const OLDEST_VERSION = `1.${COMPATIBILITY_DATE.replaceAll('-', '')}.1`;

/** Throws one line if workerd is missing, is too old, or has no program for this system. */
export function checkWorkerd(advice: () => string, load = workerdPackage): void {
  let installed: ReturnType<typeof workerdPackage>;
  try {
    installed = load();
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'MODULE_NOT_FOUND') {
      throw new StartError(`edge needs the package workerd. ${advice()}`);
    }
    const [cause] = message.trim().split('\n');
    const instead = 'Start Node processes instead; see docs/reference/real-rings.md.';
    throw new StartError(`workerd cannot run here (${cause}). ${instead}`);
  }
  if (installed.compatibilityDate >= COMPATIBILITY_DATE) return;
  const found = installed.version ?? 'an older one';
  throw new StartError(
    `edge needs workerd ${OLDEST_VERSION} or later, but found ${found}. ${advice()}`,
  );
}

/** Returns how to install workerd where the package in the folder `home` will find it. */
export function installAdvice(home: string, cwd = process.cwd()): string {
  const [project = home] = home.split(/[\\/](?:node_modules|\.pnpm|\.yarn)[\\/]/);
  const { command, isGlobal } = installerOf(project);
  const where = isGlobal || project === cwd ? '' : ` in ${project}`;
  return `Install it${where} with: ${command}${isGlobal ? ' --global' : ''} workerd@latest`;
}

/** Tells the package manager by its files, because the command may have been started without it. */
function installerOf(project: string): { command: string; isGlobal: boolean } {
  const has = (name: string) => existsSync(join(project, name));
  if (has('.pnpm')) return { command: 'pnpm add', isGlobal: true };
  if (has('node_modules/.pnpm')) {
    const root = has('pnpm-workspace.yaml') ? ' --workspace-root' : '';
    return { command: `pnpm add${root}`, isGlobal: false };
  }
  if (has('yarn.lock')) return { command: 'yarn add', isGlobal: false };
  return { command: `${userShell().npm} install`, isGlobal: !has('package.json') };
}
