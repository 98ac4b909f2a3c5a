/** Says which unit tests need a process of their own. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestProjectInlineConfiguration } from 'vitest/config';

/** Calls whose effect can outlast the test file. */
const CHANGES_GLOBAL_STATE = /\bvi\.(mock|doMock|stubGlobal|stubEnv|useFakeTimers)\(/;

/** Returns the files that `npm test` selected or, when Vitest is called directly, all of them. */
function testFiles(root: string): string[] {
  const selected: string[] | null = JSON.parse(process.env.UNIT_FILES ?? 'null');
  if (selected) return selected.map((path) => path.replace(/^www\//, ''));
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.test.ts') && !path.includes('node_modules'))
    .map((path) => path.replaceAll('\\', '/'));
}

/** Files that share a process load and optimise the wasm modules once, which saves a third. */
export function testProjects(root: string): TestProjectInlineConfiguration[] {
  const files = testFiles(root);
  const isolated = files.filter((file) =>
    CHANGES_GLOBAL_STATE.test(readFileSync(join(root, file), 'utf8')),
  );
  const shared = files.filter((file) => !isolated.includes(file));
  return [
    { extends: true, test: { name: 'shared', include: shared, isolate: false } },
    { extends: true, test: { name: 'isolated', include: isolated } },
  ];
}
