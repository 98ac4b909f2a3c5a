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
 * @returns {{ tier: Tier, part: string, row: string, path: string, title?: string }[]}
 */
function rowsOf(table) {
  return Object.entries(table).flatMap(([tier, parts]) =>
    Object.entries(parts).flatMap(([part, rows]) =>
      rows.map((row) => {
        const [path, title] = row.split(' › ');
        return { tier: /** @type {Tier} */ (tier), part, row, path, title };
      }),
    ),
  );
}

/**
 * Returns the files that a part runs in these tiers, and a pattern for the tests among them that it
 * leaves out. The pattern matches a file's name, followed by a space and a title.
 * @param {Table} table
 * @param {string} part
 * @param {Tier[]} tiers
 * @param {string[]} tests
 * @returns {{ files: string[], excluded: string }}
 */
export function select(table, part, tiers, tests) {
  const rows = rowsOf(table).filter((row) => row.part === part);
  const [files, exclusions] = [[], []];
  for (const file of tests) {
    const matching = rows.filter(({ path }) => covers(path, file));
    const [own] = matching
      .filter(({ title }) => !title)
      .sort((a, b) => b.path.length - a.path.length);
    const isSelected = tiers.includes(own?.tier);
    const exceptions = matching
      .filter(({ title, tier }) => title && tiers.includes(tier) !== isSelected)
      .map(({ title }) => literal(title));
    if (isSelected || exceptions.length > 0) files.push(file);
    if (exceptions.length === 0) continue;
    const name = literal(file.split('/').slice(-2).join('/')).replace('/', '.');
    exclusions.push(`${name} (?${isSelected ? '=' : '!'}.*(${exceptions.join('|')}))`);
  }
  return { files, excluded: exclusions.join('|') };
}

/** @param {string} text */
const literal = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/**
 * Describes each test that is in no tier or in two, and each row that matches no test.
 * @param {Table} table
 * @param {string[]} tests
 * @returns {string[]}
 */
export function faultsOf(table, tests) {
  const rows = rowsOf(table);
  const untiered = tests.filter((file) => !rows.some(({ row }) => covers(row, file)));
  const unused = rows.filter(
    ({ path, title }) => !tests.some((file) => covers(path, file) && hasTitle(file, title)),
  );
  const repeated = rows.filter((one, i) =>
    rows.slice(0, i).some(({ part, row }) => part === one.part && row === one.row),
  );
  return [
    ...untiered.map((file) => `${file} is in no tier`),
    ...unused.map(({ row }) => `${row} matches no test`),
    ...repeated.map(({ part, row }) => `${row} is listed twice for ${part}`),
  ];
}

/**
 * A title may be composed, so its numbers and the texts between them and its commas are searched singly.
 * @param {string} file
 * @param {string} [title]
 */
function hasTitle(file, title) {
  if (!title) return true;
  const source = readFileSync(`${root}/${file}`, 'utf8');
  return title.split(/(\d+|, )/).every((piece) => source.includes(piece));
}
