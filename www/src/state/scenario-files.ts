/** Reads a scenario's text from a file or an address. It is not part of the first load. */

import { fileText } from '../../shared/file-text.ts';
import { SCENARIO_BYTES_MAX } from '../../shared/generated/limits.ts';
import { readUpTo } from './read-stream';

/** The editor stores an opened file in the browser. */
const FILE_BYTES_MAX = 10_000_000;

export async function readScenario(file: File): Promise<string> {
  const { name, size } = file;
  if (size > FILE_BYTES_MAX) {
    throw new Error(`${name}: found ${size} bytes, allowed up to ${FILE_BYTES_MAX}`);
  }
  return decode(name, new Uint8Array(await file.arrayBuffer()));
}

export async function fetchScenario(address: string): Promise<string> {
  const url = new URL(address, document.baseURI);
  const response = await fetch(url).catch(() => null);
  let found = response ? `HTTP status ${response.status}` : 'no readable response (check CORS)';
  if (response?.ok && response.body) {
    const bytes = await readUpTo(response.body, SCENARIO_BYTES_MAX);
    if (bytes) return decode(url.href, bytes);
    found = `more than ${SCENARIO_BYTES_MAX >> 20} MiB`;
  }
  throw new Error(`scenario: found ${found} at ${url}, allowed a scenario’s JSON`);
}

function decode(name: string, bytes: Uint8Array): string {
  try {
    return fileText(bytes);
  } catch (error) {
    throw new Error(`${name}: ${(error as Error).message}`);
  }
}
