// @ts-check
// Finds the repository's test files, and assigns them to the parts and tiers of `tiers.mjs`.

import { readdirSync, readFileSync } from 'node:fs';
import { root } from '../lib/paths.mjs';

/** @typedef {import('./tiers.mjs').Table} Table */
/** @typedef {import('./tiers.mjs').Tier} Tier */

/** Hidden, installed and built files, and the samples that tests read. */
const NOT_SOURCE = /(^|\/)(\.[^/]*|node_modules|target)$|^(dist|lib|www\/pkg|tests\/fixtures)$/;
const SCRIPT_TEST = /\.(test|spec)\.[cm]?[jt]s$/;
/** A test, or the inclusion of a sample program with its tests. */
const RUST_TEST = /^\s*#\[((wasm_bindgen_)?test\]|path = ".*fixtures\/)/m;

/**
 * Returns the path of every file that contains tests, relative to `base`.
 * @param {string} base
 * @param {string} folder Empty, or a path that ends with a slash.
 * @returns {string[]}
 */
export function findTests(base = root, folder = '') {
  const entries = readdirSync(`${base}/${folder}`, { withFileTypes: true });
  const paths = entries.flatMap((entry) => {
    const path = folder + entry.name;
    if (NOT_SOURCE.test(path)) return [];
    if (entry.isDirectory()) return findTests(base, `${path}/`);
    const isRust = path.endsWith('.rs') && RUST_TEST.test(readFileSync(`${base}/${path}`, 'utf8'));
    return isRust || SCRIPT_TEST.test(path) ? [path] : [];
  });
  return paths.sort();
}

/**
 * @param {string} path A file, or a folder that ends with a slash.
 * @param {string} file
 */
export const covers = (path, file) => (path.endsWith('/') ? file.startsWith(path) : file === path);

/**
 * @param {Table} table
 * @returns {{ tier: Tier, part: string, path: string }[]}
 */
function rowsOf(table) {
  return Object.entries(table).flatMap(([tier, parts]) =>
    Object.entries(parts).flatMap(([part, paths]) =>
      paths.map((path) => ({ tier: /** @type {Tier} */ (tier), part, path })),
    ),
  );
}

/**
 * Returns the tier in which a part runs a file, or undefined if it does not run it.
 * @param {Table} table
 * @param {string} part
 * @param {string} file
 * @returns {Tier | undefined}
 */
export function tierOf(table, part, file) {
  const rows = rowsOf(table).filter((row) => row.part === part && covers(row.path, file));
  return rows.sort((a, b) => b.path.length - a.path.length)[0]?.tier;
}

/**
 * Describes each test that is in no tier or in two, and each path that matches no test.
 * @param {Table} table
 * @param {string[]} tests
 * @returns {string[]}
 */
export function faultsOf(table, tests) {
  const rows = rowsOf(table);
  const untiered = tests.filter((file) => !rows.some(({ path }) => covers(path, file)));
  const unused = rows.filter(({ path }) => !tests.some((file) => covers(path, file)));
  const repeated = rows.filter((row, i) =>
    rows.slice(0, i).some(({ part, path }) => part === row.part && path === row.path),
  );
  return [
    ...untiered.map((file) => `${file} is in no tier`),
    ...unused.map(({ path }) => `${path} matches no test`),
    ...repeated.map(({ part, path }) => `${path} is listed twice for ${part}`),
  ];
}
