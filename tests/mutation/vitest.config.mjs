// The tests that judge a mutant: the unit tests, and then a few seeds of the swarms.

import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { BaseSequencer } from 'vitest/node';

/** A run ends at its first failure, so the slow tests come last. */
class UnitsFirst extends BaseSequencer {
  async sort(files) {
    const isSlow = ({ moduleId }) =>
      /\.mjs$|kinds|random-rings|lesson-runner|open-guide|tasks/.test(moduleId);
    return files.toSorted((a, b) => isSlow(a) - isSlow(b));
  }
}

export default defineConfig({
  root: fileURLToPath(new URL('../..', import.meta.url)),
  test: {
    include: process.env.TESTS?.split(' ') ?? [
      'www/{shared,server,src}/**/*.test.ts',
      'tests/{stack,screen}/*.test.mjs',
    ],
    env: { SEEDS: process.env.SEEDS ?? '0..5' },
    setupFiles: 'tests/mutation/setup.mjs',
    css: true,
    testTimeout: 0,
    sequence: { sequencer: UnitsFirst },
  },
});
