/** What a server prints while it waits for its ring. */

import { resolve } from 'node:path';
import { foundingAdvice } from '../../shared/host/founding.ts';
import { userShell } from './shell.mjs';

/** Returns the advice, and the command for the node at `url` with the secret in `file`. */
export function initAdvice(url: string, file: string): string {
  const { npm, npx, quote } = userShell();
  const isClone = process.env.npm_package_name === 'dynamo-playground';
  const ring = isClone ? `${npm} run -s ring --` : `${npx} --no-install dynamo-playground ring`;
  const command = `${ring} init --url ${quote(url)} --secret-file ${quote(resolve(file))}`;
  return `${foundingAdvice()}. To found a new ring:\n  ${command}`;
}
