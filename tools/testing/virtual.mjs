// @ts-check
// The seeded tests that run on a virtual clock: tests/stack and tests/screen.

import { tool } from '../lib/process.mjs';

/**
 * @param {string} filter The part of a path that selects the test files.
 * @param {string[]} args Arguments for vitest.
 * @param {Record<string, string>} env
 * @returns {Promise<number>} The exit status.
 */
export function virtualTests(filter, args, env = {}) {
  return tool('vitest', ['run', '--config', 'tests/vitest.config.mjs', filter, ...args], { env });
}
