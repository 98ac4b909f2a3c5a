// @ts-check
// The seeded tests that run on a virtual clock: tests/stack and tests/screen.

import { tool } from '../lib/process.mjs';

/**
 * @param {string[]} files
 * @param {string[]} args Arguments for vitest.
 * @param {Record<string, string>} env
 * @returns {Promise<number>} The exit status.
 */
export function virtualTests(files, args, env = {}) {
  const config = ['--config', 'tests/vitest.config.mjs'];
  return tool('vitest', ['run', ...config, ...files, ...args], { env });
}
