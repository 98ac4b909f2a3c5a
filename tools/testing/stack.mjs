// @ts-check
// The swarm for real rings in tests/stack, which runs the whole stack on a virtual clock.

import { tool } from '../lib/process.mjs';

/**
 * @param {string[]} args Arguments for vitest.
 * @param {Record<string, string>} env
 * @returns {Promise<number>} The exit status.
 */
export function stackSwarm(args, env = {}) {
  return tool('vitest', ['run', '--config', 'tests/stack/vitest.config.mjs', ...args], { env });
}
