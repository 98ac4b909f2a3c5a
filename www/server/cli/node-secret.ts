/** Finds a ring's secret: in `--secret-file`, in `DYNAMO_SECRET`, or in the node's folder. */

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { secretError } from '../../shared/secret.ts';
import { textOf } from '../http/text.ts';
import { BadFlag, type NodeFlags } from './flags.ts';

/** Reads the secret from `file` if given, else from `DYNAMO_SECRET` if set. */
export function readSecret(file: string | undefined): string | undefined {
  if (file !== undefined) return fromFile(`--secret-file ${file}`, file);
  const { DYNAMO_SECRET: given } = process.env;
  return given === undefined ? undefined : parse('DYNAMO_SECRET', given);
}

/** Returns a node's secret and the file that holds it, or should. Writes nothing. */
export function nodeSecret(flags: NodeFlags): { secret: string; file: string; isStored: boolean } {
  const given = readSecret(flags.secretFile);
  if (given && flags.secretFile) return { secret: given, file: flags.secretFile, isStored: true };
  const file = join(flags.data, 'secret');
  const secret = storedSecret(flags.data);
  if (secret) {
    if (!given || given === secret) return { secret, file, isStored: true };
    throw new BadFlag(
      `DYNAMO_SECRET differs from the secret stored in ${file}. Unset the variable to use the ` +
        'stored secret, or move the file away if it is the wrong one.',
    );
  }
  if (!given && flags.join.length > 0) {
    const where = 'the founding node stores it in the file "secret" in its data folder';
    throw new BadFlag(`--secret-file: found nothing, allowed the ring’s secret: ${where}`);
  }
  return { secret: given ?? randomBytes(16).toString('hex'), file, isStored: false };
}

/** Returns the secret in a node's folder, if there is one. */
export function storedSecret(folder: string): string | undefined {
  const file = join(folder, 'secret');
  return existsSync(file) ? fromFile(file, file) : undefined;
}

function fromFile(source: string, file: string): string {
  let text: string;
  try {
    text = textOf(readFileSync(file));
  } catch (error) {
    const advice = 'give a file with the ring’s secret, or set DYNAMO_SECRET instead';
    throw new BadFlag(`--secret-file: ${(error as Error).message}; ${advice}`);
  }
  return parse(source, text);
}

function parse(source: string, text: string): string {
  const error = secretError(text.trim());
  if (error) throw new BadFlag(`${source}: ${error}`);
  return text.trim().toLowerCase();
}
