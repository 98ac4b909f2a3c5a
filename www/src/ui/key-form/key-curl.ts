/** The commands that resolve siblings which the page does not have whole. */

import type { Version } from '../../engine/types';
import { metadataChoices } from './key-merge';

/** The metadata names that a header can carry. */
const HEADER_NAME = /^[!#$%&'+\-.^_`|~0-9a-z]+$/;
const PLAIN = /^[\x20-\x7e]+$/;

const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Returns the address of a ring's keys, given that of a node's socket. A class has none. */
export function keysAddress(socket: string): string | undefined {
  const [, ring] = /^ws(s?:\/\/[^?#]*\/rings\/[^/]+)\/socket(?:\?.*)?$/.exec(socket) ?? [];
  return ring && `http${ring}/keys`;
}

/** Returns a header for each name whose value is not in dispute. */
function headersOf(versions: readonly Version[]): string[] {
  return metadataChoices(versions).flatMap(({ name, picked }) => {
    if (typeof picked !== 'string' || !HEADER_NAME.test(name)) return [];
    if (name === 'content-type') return PLAIN.test(picked) ? `Content-Type: ${picked}` : [];
    return `X-Dynamo-Meta-${name}*: UTF-8''${encodeURIComponent(picked)}`;
  });
}

/**
 * Returns commands for a POSIX shell. `read` saves the siblings and remembers their context, `write`
 * replaces them by a file, and `save` saves a single value. The secret stays off the screen.
 */
export function curlCommands(
  address: string,
  key: string,
  versions: readonly Version[],
): { read: string; write: string; save: string } {
  const url = quoted(`${address}?key=${encodeURIComponent(key)}`);
  const curl = 'curl -sS -H "Authorization: Bearer $DYNAMO_SECRET"';
  const context = "grep -i '^x-dynamo-context' | tr -d '\\r'";
  const headers = headersOf(versions).map((header) => `-H ${quoted(header)} `);
  return {
    read: `SEEN=$(${curl} -H 'Accept: application/json' -D - -o siblings.json ${url} | ${context})`,
    // If the file is missing, some versions of curl send an empty value with -d, but never with -T.
    write: `${curl} -H "\${SEEN:?}" ${headers.join('')}-T resolved.bin ${url}`,
    save: `${curl} -o value.bin ${url}`,
  };
}
