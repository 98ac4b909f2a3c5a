// @ts-check
// The saboteurs: faults that tests plant in a copy of the crate, by exact substitutions.

import { existsSync, mkdirSync, readFileSync, unlinkSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { filesUnder } from '../lib/files.mjs';
import { inRoot } from '../lib/paths.mjs';
import { Trouble } from '../lib/trouble.mjs';

export const SUBSTITUTIONS = 'tests/rust/saboteurs/substitutions.txt';
const COPY = 'target/saboteurs';
/** What the crate, its workspace and its tests are built from. */
const COPIED = [
  'Cargo.lock',
  'Cargo.toml',
  'docs/examples',
  'src',
  'tests/fixtures',
  'tests/rust',
  'tools/bindgen',
  'tools/runner',
  'www/content',
];

/** @param {string} path */
const readText = (path) => readFileSync(inRoot(path), 'utf8');

/**
 * Applies a list of substitutions, and returns the new text of each file that it names.
 * @param {string} list In the format that the head of `substitutions.txt` describes.
 * @param {(path: string) => string} read
 * @returns {Map<string, string>}
 */
export function substitute(list = readText(SUBSTITUTIONS), read = readText) {
  /** @type {{ line: number, path: string, old: string, lines: string[] }[]} */
  const substitutions = [];
  let path = '';
  for (const [index, text] of list.split(/\r?\n/).entries()) {
    const line = index + 1;
    const rest = text.slice(2);
    if (text.startsWith('@ ')) path = rest;
    else if (text.startsWith('- ')) substitutions.push({ line, path, old: rest, lines: [] });
    else if (text.startsWith('+ ')) substitutions.at(-1).lines.push(rest);
    else if (text !== '' && !text.startsWith('#')) {
      throw new Trouble(`${SUBSTITUTIONS}:${line} must begin with "@ ", "- ", "+ " or "#".`);
    }
  }
  const files = new Map();
  const stale = [];
  for (const { line, path, old, lines } of substitutions) {
    const parts = (files.get(path) ?? read(path)).split(old);
    if (parts.length === 2) files.set(path, parts.join(lines.join('\n')));
    else stale.push(`line ${line}: ${path} has this text ${parts.length - 1} times: ${old}`);
  }
  if (stale.length > 0) {
    throw new Trouble(
      `Update ${SUBSTITUTIONS}. Each text must occur once:\n  ${stale.join('\n  ')}`,
    );
  }
  return files;
}

/** Brings the copy up to date. Unchanged files keep their times, so that cargo reuses its work. */
function copyCrate() {
  const changed = substitute();
  const paths = new Set(COPIED.flatMap((path) => filesUnder(path)));
  for (const old of COPIED.flatMap((path) => filesUnder(`${COPY}/${path}`))) {
    if (!paths.has(old.slice(COPY.length + 1))) unlinkSync(inRoot(old));
  }
  for (const path of paths) {
    const bytes = changed.has(path) ? Buffer.from(changed.get(path)) : readFileSync(inRoot(path));
    const copy = inRoot(`${COPY}/${path}`);
    if (existsSync(copy) && bytes.equals(readFileSync(copy))) continue;
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, bytes);
  }
}

/**
 * Returns the arguments and the environment for `cargo test` in an up-to-date copy. The copy has its
 * own target folder, because cargo would take its build for that of the real crate.
 * @param {string[]} args
 * @param {Record<string, string>} settings
 * @returns {[string[], { env: Record<string, string> }]}
 */
export function inCopy(args, settings = {}) {
  copyCrate();
  const manifest = `--manifest-path=${inRoot(`${COPY}/Cargo.toml`)}`;
  const target = `--target-dir=${inRoot(`${COPY}/target`)}`;
  const env = { ...settings, SABOTEURS_TABLE: inRoot('tests/rust/saboteurs/table.md') };
  return [['test', manifest, target, ...args], { env }];
}

/**
 * Runs the tests that plant a fault and check that it is caught.
 * @param {string[]} args
 * @param {import('../lib/process.mjs').Exec} exec
 */
export async function saboteurs(args, exec) {
  const units = await exec(
    'cargo',
    ...inCopy(['--lib', '--config=profile.test.opt-level=0', 'planted']),
  );
  return units.code || (await exec('cargo', ...inCopy(['--test=saboteurs', ...args]))).code;
}
