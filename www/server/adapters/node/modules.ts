/** Where a program under Node finds the wasm modules. */

import { readdirSync, readFileSync } from 'node:fs';

/**
 * In a clone a copy stands beside the program. The package carries each once, among what the page
 * loads, under a name that tells its content.
 */
const FOLDERS = ['./', '../dist/assets/'];

export const readModule = (name: string): Buffer => readWasm(`${name}_bg`);

/** `name` is the start of the file's name. */
export function readWasm(name: string): Buffer {
  for (const folder of FOLDERS) {
    const place = new URL(folder, import.meta.url);
    const file = filesIn(place).find((one) => one.startsWith(name) && /\.wasm$/.test(one));
    if (file) return readFileSync(new URL(file, place));
  }
  throw new Error(`${name}: the wasm module is missing; rebuild or reinstall the program`);
}

function filesIn(folder: URL): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
