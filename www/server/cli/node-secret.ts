/** Finds a ring's secret: in `--secret-file`, in `DYNAMO_SECRET`, or in the node's folder. */

import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileText } from '../../shared/file-text.ts';
import { secretError } from '../../shared/secret.ts';
import { writeWhole } from '../adapters/node/durable.ts';
import { BadFlag, type NodeFlags } from './flags.ts';
import { readUpTo } from './read-file.ts';

const FILE_BYTES_MAX = 4096;

interface NodeSecret {
  secret: string;
  file: string;
  isStored: boolean;
  /** Set if this call has generated the secret, which no ring can then have. */
  isGenerated?: true;
}

/** Reads the secret from `file` if given, else from `DYNAMO_SECRET` if set. */
export function readSecret(file: string | undefined): string | undefined {
  if (file !== undefined) return fromFile(`--secret-file ${file}`, file);
  const { DYNAMO_SECRET: given } = process.env;
  return given === undefined ? undefined : parse('DYNAMO_SECRET', given);
}

/** Returns a node's secret and the file that holds it, or should. Writes nothing. */
export function nodeSecret(flags: NodeFlags): NodeSecret {
  const { name, secretFile } = flags;
  const file = join(flags.data, 'secret');
  // The file may have been in the folder of another node, which has been lost since.
  if (secretFile && !existsSync(secretFile) && existsSync(file)) {
    console.error(`${name}: ${secretFile} does not exist, so the node uses its copy in ${file}`);
    return { secret: fromFile(file, file), file, isStored: true };
  }
  const given = readSecret(secretFile);
  if (given && secretFile) return { secret: given, file: secretFile, isStored: true };
  const secret = storedSecret(flags.data);
  if (secret) {
    if (!given || given === secret) return { secret, file, isStored: true };
    throw new BadFlag(
      `DYNAMO_SECRET differs from the secret stored in ${file}. Unset the variable to use the ` +
        'stored secret, or move the file away if it is the wrong one.',
    );
  }
  if (!given && flags.join.length > 0) {
    const where = 'every member stores it in the file "secret" in its data folder';
    throw new BadFlag(`--secret-file: found nothing, allowed the ring’s secret: ${where}`);
  }
  if (given) return { secret: given, file, isStored: false };
  return { secret: randomBytes(16).toString('hex'), file, isStored: false, isGenerated: true };
}

/**
 * Copies a secret from `--secret-file` into the node's folder, after the journal has accepted it.
 * Returns whether it has written the file.
 */
export function copySecret({ name, data, secretFile }: NodeFlags, secret: string): boolean {
  if (!secretFile) return false;
  const file = join(data, 'secret');
  try {
    const stored = storedText(data);
    if (stored === secret) return false;
    // This may be the only copy of another ring's secret.
    if (stored) writeWhole(`${file}.${Date.now()}.old`, `${stored}\n`, 0o600);
    writeWhole(file, `${secret}\n`, 0o600);
    return true;
  } catch (error) {
    // A node with a full disk must still start.
    console.error(`${name}: cannot copy the secret to ${file}, so keep ${secretFile}: ${error}`);
    return false;
  }
}

/** Returns whether `copySecret` would replace another secret in the node's folder. */
export function displacesCopy({ data, secretFile }: NodeFlags, secret: string): boolean {
  try {
    return secretFile !== undefined && ![undefined, secret].includes(storedText(data));
  } catch {
    // `copySecret` reports a file that cannot be read.
    return false;
  }
}

/** Returns advice for a journal that did not open, if `--secret-file` differs from the copy. */
export function secretAdvice({ data, secretFile }: NodeFlags, secret: string): string | undefined {
  if (!secretFile || [undefined, secret].includes(storedText(data))) return undefined;
  const copy = join(data, 'secret');
  return `The secret in ${secretFile} differs from this node’s copy in ${copy}. Leave out --secret-file to use the copy.`;
}

/** Like `storedSecret`, but accepts a damaged file. */
function storedText(folder: string): string | undefined {
  const file = join(folder, 'secret');
  return existsSync(file) ? secretText(file).trim().toLowerCase() : undefined;
}

/** Returns the secret in a node's folder, if there is one. */
export function storedSecret(folder: string): string | undefined {
  const file = join(folder, 'secret');
  return existsSync(file) ? fromFile(file, file) : undefined;
}

function fromFile(source: string, file: string): string {
  let text: string;
  try {
    text = secretText(file);
  } catch (error) {
    const advice = 'give a file with the ring’s secret, or set DYNAMO_SECRET instead';
    throw new BadFlag(`--secret-file: ${(error as Error).message}; ${advice}`);
  }
  return parse(source, text);
}

function secretText(file: string): string {
  const bytes = readUpTo(file, FILE_BYTES_MAX);
  if (!bytes) throw new Error(`${file} has more than ${FILE_BYTES_MAX} bytes`);
  return fileText(bytes);
}

function parse(source: string, text: string): string {
  const error = secretError(text.trim());
  if (error) throw new BadFlag(`${source}: ${error}`);
  return text.trim().toLowerCase();
}
