// @ts-check
// Runs a build, and learns from Cargo's JSON messages what it made. The layout of Cargo's
// folders depends on its version and on the user's configuration.

import { output } from './process.mjs';
import { Trouble } from './trouble.mjs';

/**
 * @typedef {object} Artifact
 * @property {string[]} filenames
 * @property {string | null} executable
 * @property {boolean} fresh Whether Cargo reused it instead of compiling it.
 */

/**
 * @param {string} name The name of a library or program.
 * @param {string[]} args Cargo's subcommand, and then its options.
 * @param {Parameters<typeof output>[2]} options
 * @returns {Promise<Artifact>}
 */
export async function buildArtifact(name, [command, ...args], options) {
  const format = '--message-format=json-render-diagnostics';
  const { code, out } = await output('cargo', [command, format, ...args], options);
  if (code !== 0) throw new Trouble(`${name} failed to build; see above.`);
  // A macro or a wrapper of rustc may print other lines.
  const messages = out.split('\n').filter((line) => line.startsWith('{'));
  const artifact = messages
    .map((line) => JSON.parse(line))
    .findLast(({ reason, target }) => reason === 'compiler-artifact' && target.name === name);
  if (!artifact) throw new Trouble(`Cargo succeeded, but did not report that it built ${name}.`);
  return artifact;
}
