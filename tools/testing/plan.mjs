// @ts-check
// Turns the arguments of `npm test` into a list of parts, each with its test files.

import { existsSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { inRoot, root } from '../lib/paths.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { covers, faultsOf, findTests, select } from './inventory.mjs';
import { SUITES } from './suites.mjs';
import { TIERS } from './tiers.mjs';

/** @typedef {import('./tiers.mjs').Tier} Tier */
/** @typedef {import('./suites.mjs').Suite} Suite */
/** @typedef {{ name: string, suite: Suite, files: string[], excluded?: string }} Part */
/**
 * @typedef {object} Plan
 * @property {Part[]} parts
 * @property {string[]} args For the runner of the only part.
 * @property {boolean} isRelease Whether the release modules are tested.
 * @property {boolean} [afresh] Whether to build the modules and the site even if they exist.
 */

/** @type {Record<string, Tier[]>} */
export const SELECTIONS = {
  quick: ['quick'],
  ci: ['ci'],
  release: ['release'],
  rest: ['ci', 'release'],
  all: ['quick', 'ci', 'release'],
};

/**
 * Reads `[TIER…] [PART… | PATH…] [arguments for one part's runner]`. Without a tier, parts and paths
 * select from every tier, and run on whichever modules are up to date.
 * @param {string[]} given
 * @returns {Plan}
 */
export function plan(given, { table = TIERS, suites = SUITES, tests = findTests() } = {}) {
  const faults = faultsOf(table, tests);
  if (faults.length > 0) {
    throw new Trouble(`Update tools/testing/tiers.mjs:\n  ${faults.join('\n  ')}`);
  }
  const words = given.filter((word) => word !== '--yes');
  const selections = takeWhile(words, (word) => Object.hasOwn(SELECTIONS, word));
  const names = takeWhile(words, (word) => Object.hasOwn(suites, word));
  // After a part's name, a word that is no path is a filter for the part's runner.
  const isPath = (/** @type {string} */ word) =>
    /^[^-].*[/\\]/.test(word) && (names.length === 0 || existsSync(inRoot(pathOf(word))));
  const paths = takeWhile(words, isPath).map(pathOf);
  const isNamed = names.length + paths.length > 0;
  if (!isNamed && words.length > 0 && !words[0].startsWith('-')) {
    const allowed = [...Object.keys(SELECTIONS), ...Object.keys(suites)].join(', ');
    throw new Trouble(`test: found ${words[0]}, allowed ${allowed}, or the path of a test`, 2);
  }
  const named = selections.flatMap((word) => SELECTIONS[word]);
  const tiers = named.length > 0 ? named : SELECTIONS[isNamed ? 'all' : 'quick'];

  /** @type {Part[]} */
  let parts = Object.entries(suites)
    .filter(([name]) =>
      names.length > 0 ? names.includes(name) : tiers.some((tier) => name in table[tier]),
    )
    .map(([name, suite]) => ({ name, suite, ...select(table, name, tiers, tests) }));
  const absent =
    named.length > 0 && names.find((name) => !tiers.some((tier) => name in table[tier]));
  if (absent) {
    throw new Trouble(`test: ${absent} has no tests in the tier ${selections.join(' or ')}`, 2);
  }
  if (paths.length > 0) parts = narrowed(parts, paths);
  if (parts.length !== 1 && words.length > 0) {
    throw new Trouble(`test: name exactly one part to receive the arguments ${words.join(' ')}`, 2);
  }
  const isLate = named.some((tier) => tier !== 'quick');
  return { parts, args: words, isRelease: isLate || parts.some(({ suite }) => suite.isRelease) };
}

/**
 * Keeps the files under these paths, each in the first part that has it.
 * @param {Part[]} parts
 * @param {string[]} paths
 * @returns {Part[]}
 */
function narrowed(parts, paths) {
  const all = parts.flatMap(({ files }) => files);
  const empty = paths.find((path) => !all.some((file) => covers(path, file)));
  if (empty) throw new Trouble(`test: there is no test to run in ${empty}`, 2);
  const left = new Set(all.filter((file) => paths.some((path) => covers(path, file))));
  return parts
    .map((part) => ({ ...part, files: part.files.filter((file) => left.delete(file)) }))
    .filter(({ files }) => files.length > 0);
}

/**
 * Returns a path as the table writes it. npm runs scripts in the root, wherever it was called.
 * @param {string} word
 */
function pathOf(word) {
  const absolute = resolve(process.env.INIT_CWD ?? root, word);
  const path = relative(root, absolute).replaceAll('\\', '/');
  return existsSync(absolute) && statSync(absolute).isDirectory() ? `${path}/` : path;
}

/**
 * Removes and returns the leading words that pass a test.
 * @param {string[]} words
 * @param {(word: string) => boolean} test
 */
function takeWhile(words, test) {
  const end = words.findIndex((word) => !test(word));
  return words.splice(0, end < 0 ? words.length : end);
}
