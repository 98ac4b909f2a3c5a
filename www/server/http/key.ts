/** A key in an address: bytes, percent-encoded. */

import { keyError } from '../../shared/key.ts';
import { Refusal } from './answer.ts';

/** Clients and proxies take them for the way to another folder, also when written %2E. */
const DOTS = 'pass the keys . and .. in the query: /rings/RING/keys?key=..';

/** The key of `/keys/KEY`, or of `/keys?key=KEY`, which can name every key. */
export function keyOf(segment: string | undefined, search: string): Uint8Array {
  const named = /[?&]key=([^&]*)/.exec(search)?.[1];
  if (segment !== undefined && named !== undefined) {
    throw new Refusal(400, 'key: give it either in the path or in the query, not in both');
  }
  if (segment?.includes('/')) throw new Refusal(400, 'key: found a /; write it as %2F');
  // In a query a plus is a space.
  const bytes = decoded(segment ?? named?.replaceAll('+', ' ') ?? '');
  if (bytes.length === 0) throw new Refusal(400, `key: found nothing, allowed a key; ${DOTS}`);
  const error = keyError(bytes);
  if (error) throw new Refusal(413, `key: ${error}`);
  return bytes;
}

const PERCENT = 0x25;

function decoded(text: string): Uint8Array {
  const bytes = new TextEncoder().encode(text);
  let length = 0;
  for (let at = 0; at < bytes.length; at++) {
    let byte = bytes[at] ?? 0;
    if (byte === PERCENT) {
      const hex = String.fromCharCode(...bytes.subarray(at + 1, at + 3));
      if (!/^[0-9a-fA-F]{2}$/.test(hex)) {
        throw new Refusal(400, `key: found %${hex}, allowed % and two hex digits`);
      }
      byte = Number.parseInt(hex, 16);
      at += 2;
    }
    bytes[length++] = byte;
  }
  return bytes.subarray(0, length);
}
