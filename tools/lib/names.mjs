// The names of a frame's numbers, apart from the module's face: the page reads frames, and only its
// worker loads the module.

import { readFileSync } from 'node:fs';
import { writeIfChanged } from './files.mjs';
import { modules, pkg } from './paths.mjs';
import { writeTypes } from './types.mjs';

const [world] = modules;
const CODE = /^export const Frame\w+ = Object\.freeze\(\{$.*?^\}\);$/gms;
const TYPES = /^export enum Frame\w+ \{$.*?^\}$/gms;
/** wasm-bindgen also maps each number to its name, which nothing reads. */
const BY_NUMBER = / "\d+": "\w+",/g;
const KINDS = /^export enum MessageKind \{$.*?^\}$/gms;

/** Writes them beside the world's face, which has them from `src/wasm/frame.rs`. */
export function writeNames() {
  const named = (ending, found) =>
    readFileSync(`${pkg}/${world.name}.${ending}`, 'utf8').match(found).join('\n');
  writeIfChanged(`${pkg}/frame.js`, `${named('js', CODE).replace(BY_NUMBER, '')}\n`);
  writeIfChanged(`${pkg}/frame.d.ts`, `${named('d.ts', TYPES)}\n`);
  // Separate constants, so that a bundle has only those that it uses.
  const kinds = named('d.ts', KINDS).match(/\w+ = \d+/g);
  const constants = kinds.map((kind) => `export const ${kind};\n`).join('');
  for (const ending of ['js', 'd.ts']) writeIfChanged(`${pkg}/kinds.${ending}`, constants);
  writeTypes(readFileSync(`${pkg}/${world.name}.d.ts`, 'utf8'));
}
