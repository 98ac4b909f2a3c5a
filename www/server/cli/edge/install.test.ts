import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { userShell } from '../shell.mjs';
import { checkWorkerd, installAdvice } from './install.ts';

const NPM = userShell().npm;
const FLAT = 'node_modules/dynamo-playground';
const IN_PNPM = `.pnpm/dynamo-playground@1/${FLAT}`;

/** Returns a new folder that has these entries. */
function projectWith(...paths: string[]): string {
  const project = mkdtempSync(join(tmpdir(), 'install-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  for (const path of paths) mkdirSync(join(project, path), { recursive: true });
  return project;
}

test.each([
  [`${NPM} install`, FLAT, ['package.json']],
  [`${NPM} install --global`, FLAT, []],
  ['pnpm add', `node_modules/${IN_PNPM}`, ['package.json']],
  ['pnpm add --workspace-root', `node_modules/${IN_PNPM}`, ['package.json', 'pnpm-workspace.yaml']],
  ['pnpm add --global', IN_PNPM, ['package.json']],
  ['yarn add', FLAT, ['package.json', 'yarn.lock']],
  ['yarn add', `.yarn/unplugged/dynamo-playground-1/${FLAT}`, ['package.json', 'yarn.lock']],
])('the advice is `%s` for a package in %s', (command, home, files) => {
  const project = projectWith(home, ...files);
  const advice = installAdvice(join(project, home), project);
  expect(advice).toBe(`Install it with: ${command} workerd@latest`);
});

test('the advice names the project if the command runs elsewhere', () => {
  const project = projectWith(FLAT, 'package.json');
  expect(installAdvice(join(project, FLAT), tmpdir())).toContain(`it in ${project} with`);
});

test('a workerd that is too old gets the advice, and an unsupported system does not', () => {
  const check = (version: string, compatibilityDate: string) => () =>
    checkWorkerd(
      () => 'Advice',
      () => ({ default: 'workerd', version, compatibilityDate }),
    );
  expect(check('1.20260331.1', '2026-03-31')).toThrow(
    'edge needs workerd 1.20260401.1 or later, but found 1.20260331.1. Advice',
  );
  expect(check('1.20260401.1', '2026-04-01')).not.toThrow();
  const unsupported = () => {
    throw new Error('\nUnsupported platform: freebsd\nMore');
  };
  expect(() => checkWorkerd(() => 'Advice', unsupported)).toThrow(
    /^workerd cannot run here \(Unsupported platform: freebsd\)\. Start Node processes/,
  );
});
