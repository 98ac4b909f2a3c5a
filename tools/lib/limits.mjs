// @ts-check
// Copies the limits that the crate defines to TypeScript.

import { readFileSync } from 'node:fs';
import { writeIfChanged } from './files.mjs';
import { inRoot } from './paths.mjs';

const SOURCE = 'src/data/limits.rs';
const FILE = inRoot('www/shared/generated/limits.ts');
const CONSTANT = /^\/\/\/ (.*)\r?\npub const (\w+): \w+ = (.*);/gm;

/** @param {string} source The text of the Rust file. */
export function limitsOf(source) {
  const constants = [...source.matchAll(CONSTANT)].map(([, comment, name, value = '']) => {
    if (!/^[\d_]+$/.test(value)) throw new Error(`${SOURCE}: ${name} must be a plain number.`);
    return `/** ${comment} */\nexport const ${name} = ${value};\n`;
  });
  return `// Generated from ${SOURCE} by the build. Do not edit.\n\n${constants.join('')}`;
}

export function writeLimits() {
  writeIfChanged(FILE, limitsOf(readFileSync(inRoot(SOURCE), 'utf8')));
}
