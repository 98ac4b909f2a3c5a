// Extracts the types of src/api from a module's declarations, so that code can use them without
// depending on a module.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { inRoot } from './paths.mjs';

const FILE = inRoot('www/shared/generated/api.ts');
const HEADER = '// Generated from src/api by every wasm build (`npm run wasm`). Do not edit.';
const DECLARATION =
  /^(?:\/\*\*\n(?: \*.*\n)+)?export (?:type (\w+).*;$|interface (\w+)[\s\S]*?^\})/gm;
const OF_WASM_BINDGEN = ['InitInput', 'InitOutput', 'SyncInitInput'];

/**
 * Writes the types in alphabetical order, and leaves the file alone if they are unchanged.
 * @param {string} declarations the text of a module's .d.ts file
 */
export function writeTypes(declarations) {
  const types = [...declarations.matchAll(DECLARATION)]
    .map(([text, alias, name = alias]) => ({ name: String(name), text }))
    .filter(({ name }) => !OF_WASM_BINDGEN.includes(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const text = `${[HEADER, ...types.map((type) => type.text)].join('\n\n')}\n`;
  if (existsSync(FILE) && readFileSync(FILE, 'utf8') === text) return;
  mkdirSync(dirname(FILE), { recursive: true });
  writeFileSync(FILE, text);
}
