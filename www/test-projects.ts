/** Selects the unit tests of a tier, and says which of them need a process of their own. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestProjectInlineConfiguration } from 'vitest/config';

const FOLDERS = ['src', 'server', 'shared', 'api', 'site'];
/** These files run a thousand seeds or every lesson, so they are in the `rest` tier. */
const SLOW = [
  'shared/practice/kinds.test.ts',
  'shared/practice/paste/random-rings.test.ts',
  'src/features/lessons/tasks.test.ts',
  'src/state/lesson-runner.test.ts',
  'src/state/open-guide.test.ts',
];
/** Calls whose effect can outlast the test file. */
const CHANGES_GLOBAL_STATE = /\bvi\.(mock|doMock|stubGlobal|stubEnv|useFakeTimers)\(/;

/** Files that share a process load and optimise the wasm modules once, which saves a third. */
export function testProjects(root: string): TestProjectInlineConfiguration[] {
  const tier = process.env.TEST_TIER ?? 'all';
  const files = FOLDERS.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.test.ts'))
      .map((path) => `${folder}/${path.replaceAll('\\', '/')}`),
  ).filter((file) => tier === 'all' || SLOW.includes(file) === (tier === 'rest'));
  const isolated = files.filter((file) =>
    CHANGES_GLOBAL_STATE.test(readFileSync(join(root, file), 'utf8')),
  );
  const shared = files.filter((file) => !isolated.includes(file));
  return [
    { extends: true, test: { name: 'shared', include: shared, isolate: false } },
    { extends: true, test: { name: 'isolated', include: isolated } },
  ];
}
