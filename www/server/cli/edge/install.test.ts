import { chmodSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { userShell } from '../shell.mjs';
import { checkWorkerd, installAdvice } from './install.ts';

const NPM = userShell().npm;
const FLAT = 'node_modules/dynamo-playground';
const IN_PNPM = `.pnpm/dynamo-playground@1/${FLAT}`;
const IN_STORE = `store/v11/links/@/dynamo-playground/1/b41a/${FLAT}`;
const ALLOW = '--allow-build=workerd';

const MANIFEST = { 'package.json': '{}' };
const YARN = { ...MANIFEST, 'yarn.lock': '' };
const pnpm = (version: string) => ({
  ...MANIFEST,
  'node_modules/.modules.yaml': `packageManager: pnpm@${version}`,
});

/** Returns a new folder that has the package's folder `home`, and these files. */
function projectWith(home: string, files: Record<string, string>): string {
  const project = mkdtempSync(join(tmpdir(), 'install-'));
  onTestFinished(() => rm(project, { recursive: true }));
  mkdirSync(join(project, home), { recursive: true });
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  }
  return project;
}

test.each([
  [`${NPM} install`, FLAT, MANIFEST],
  [`${NPM} install --global`, FLAT, {}],
  ['pnpm add', `node_modules/${IN_PNPM}`, pnpm('9.15.9')],
  [`pnpm add ${ALLOW}`, `node_modules/${IN_PNPM}`, pnpm('12.31.0')],
  [`pnpm add ${ALLOW}`, IN_STORE, pnpm('12.31.0')],
  [
    `pnpm add --workspace-root ${ALLOW}`,
    `node_modules/${IN_PNPM}`,
    { ...pnpm('10.34.11'), 'pnpm-workspace.yaml': '' },
  ],
  ['pnpm add --global', IN_PNPM, pnpm('10.34.11')],
  ['yarn add', FLAT, YARN],
  ['yarn add', `.yarn/unplugged/dynamo-playground-1/${FLAT}`, YARN],
])('the advice is `%s` for a package in %s', (command, home, files) => {
  const project = projectWith(home, files);
  const advice = installAdvice(join(project, home), join(project, FLAT, 'command.mjs'), project);
  expect(advice).toBe(`Install it with: ${command} workerd@latest`);
});

test('a global package that pnpm has isolated is installed again, along with workerd', () => {
  const dependencies = { 'dynamo-playground': 'file:/my files/d.tgz', workerd: '1.20250101.0' };
  const group = 'global/v11/1012';
  const root = projectWith(IN_STORE, {
    [`${group}/package.json`]: JSON.stringify({ dependencies }),
  });
  expect(installAdvice(join(root, IN_STORE), join(root, group, FLAT, 'command.mjs'))).toBe(
    `Install it with: pnpm add --global ${ALLOW} ` +
      "'dynamo-playground@file:/my files/d.tgz,workerd@latest'",
  );
});

test('the advice names the project if the command runs elsewhere', () => {
  const project = projectWith(FLAT, MANIFEST);
  expect(installAdvice(join(project, FLAT), '', tmpdir())).toContain(`it in ${project} with`);
});

test('a workerd that is too old gets the advice, and an unsupported system does not', () => {
  const check = (version?: string) => () =>
    checkWorkerd(
      () => 'Advice',
      () => ({ default: process.execPath, version }),
    );
  expect(check('1.20260702.9')).toThrow(
    'edge needs workerd 1.20260703.1 or later, but found 1.20260702.9. Advice',
  );
  expect(check()).toThrow('found an older one');
  for (const version of ['1.20260703.1', '1.20270101.0']) expect(check(version)).not.toThrow();
  const unsupported = () => {
    throw new Error('\nUnsupported platform: freebsd\nMore');
  };
  expect(() => checkWorkerd(() => 'Advice', unsupported)).toThrow(
    /^workerd cannot run here \(Unsupported platform: freebsd\)\. Start Node processes/,
  );
});

// A script with a missing interpreter fails as a program with a missing dynamic loader does.
test.skipIf(process.platform === 'win32').each([
  ['#!/missing/ld-linux.so.2', 'it needs glibc, which systems such as Alpine Linux lack'],
  ['#!/bin/sh\necho "GLIBC_2.35 not found\nMore" >&2; exit 1', 'GLIBC_2.35 not found'],
  ['#!/bin/sh\nkill -KILL $$', 'it ended with SIGKILL'],
])('a workerd that cannot load gets its cause and an alternative (%#)', (workerd, cause) => {
  const program = join(projectWith(FLAT, { workerd }), 'workerd');
  chmodSync(program, 0o700);
  const load = () => ({ default: program, version: '1.20260703.1' });
  expect(() => checkWorkerd(() => 'Advice', load)).toThrow(
    `workerd cannot run here (${cause}). Start Node processes instead`,
  );
});
