/** Keeps a link that contains a secret out of pipes and log files. */

import { dirname, resolve } from 'node:path';
import { makeFolder, writeWhole } from '../adapters/node/durable.ts';

/**
 * Returns the text to print for `link`. That is the link itself only if the output is a terminal.
 * Otherwise this writes the link to the private `file`, and the text names that file.
 */
export function printableLink(link: string, file: string): string {
  if (process.stdout.isTTY) return link;
  try {
    makeFolder(dirname(file));
    writeWhole(file, `${link}\n`, 0o600);
    return `the link in ${resolve(file)}`;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const advice = 'Start the server in a terminal to see it.';
    console.error(`Warning: cannot write the link to ${resolve(file)} (${code}). ${advice}`);
    return link.replace(/[0-9a-f]{32}/g, 'SECRET');
  }
}
