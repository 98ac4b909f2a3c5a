/** Decompresses an input by its first bytes, whatever its name. */

import { type Duplex, pipeline } from 'node:stream';
import { createGunzip, createZstdDecompress } from 'node:zlib';
import { BadFlag } from '../flags.ts';
import { whereUnixToolsRun } from '../shell.mjs';

interface Format {
  name: string;
  /** The first bytes, in hex. */
  magic: string;
  /** A command that writes the content of a file to standard output. */
  command: string;
  open?: () => Duplex;
}

/** Deno silently drops all frames after the first. */
const openZstd = process.versions.deno ? undefined : createZstdDecompress;

const FORMATS: readonly Format[] = [
  { name: 'gzip', magic: '1f8b', command: 'gzip -dc', open: createGunzip },
  { name: 'zstd', magic: '28b52ffd', command: 'zstd -dc', open: openZstd },
  { name: 'xz', magic: 'fd377a585a00', command: 'xz -dc' },
  { name: 'bzip2', magic: '425a68', command: 'bzip2 -dc' },
  { name: 'ZIP', magic: '504b0304', command: 'unzip -p' },
];
const MAGIC_BYTES_MAX = 6;

/** Yields the content. Throws, with the command to use, for a format that Node cannot read. */
export async function* decompress(
  name: string,
  input: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  const rest = input[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < MAGIC_BYTES_MAX) {
    const { done, value } = await rest.next();
    if (done) break;
    head = Buffer.concat([head, value]);
  }
  async function* whole(): AsyncGenerator<Uint8Array> {
    yield head;
    yield* { [Symbol.asyncIterator]: () => rest };
  }
  const start = head.toString('hex', 0, MAGIC_BYTES_MAX);
  const format = FORMATS.find(({ magic }) => start.startsWith(magic));
  if (!format) return yield* whole();
  if (!format.open) {
    const advice = `pipe the output of "${format.command} FILE" into this command${whereUnixToolsRun}`;
    throw new BadFlag(`${name} is compressed with ${format.name}; ${advice}`);
  }
  try {
    // An error of either stream reaches the reader of the last.
    yield* pipeline(whole(), format.open(), () => {});
  } catch (error) {
    const { message } = error as Error;
    throw new BadFlag(`${name} is a damaged or incomplete ${format.name} file: ${message}`);
  }
}
