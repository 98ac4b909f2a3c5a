/** Reads a put's metadata from its headers. A name is in lower case, whatever was sent. */

import {
  CONTENT_TYPE,
  HEADERS_BYTES_MAX,
  headerBytes,
  isMetadataName,
  isPlainAscii,
  metadataHeaders,
} from '../../shared/metadata-headers.ts';
import { Refusal } from './answer.ts';

const PREFIX = 'x-dynamo-meta-';
/** A value in the encoding of RFC 8187. */
const EXTENDED = /^UTF-8'[^']*'(.*)$/i;
/** What stands in the place of bytes that are no UTF-8. */
const LOST = '\ufffd';
const UTF8 = new TextDecoder('utf-8', { fatal: false, ignoreBOM: true });

/**
 * What a put's headers say of its value; what no client could read back is refused. `isDecoded`:
 * the runtime has read the headers as UTF-8. Others give each byte as a character.
 */
export function metadataOf(headers: Headers, isDecoded: boolean): Record<string, string> {
  const metadata: Record<string, string> = {};
  const type = headers.get('Content-Type');
  if (type && !isPlainAscii(type)) {
    throw new Refusal(400, `Content-Type: found ${type}, allowed ASCII`);
  }
  if (type) metadata[CONTENT_TYPE] = type;
  for (const [header, value] of headers) {
    if (!header.startsWith(PREFIX)) continue;
    const isExtended = header.endsWith('*');
    const name = header.slice(PREFIX.length, isExtended ? -1 : undefined);
    if (!isMetadataName(name)) {
      throw new Refusal(400, `${header}: this name is not valid in a response header`);
    }
    metadata[name] = isExtended ? extended(header, value) : utf8(header, value, isDecoded);
  }
  const length = headerBytes(metadataHeaders(metadata));
  if (length <= HEADERS_BYTES_MAX) return metadata;
  const found = `found ${length} bytes of response headers, allowed ${HEADERS_BYTES_MAX}`;
  throw new Refusal(413, `metadata: ${found}; move the rest into the value`);
}

function extended(header: string, value: string): string {
  try {
    return decodeURIComponent(EXTENDED.exec(value)?.[1] ?? '%');
  } catch {
    throw new Refusal(400, `${header}: found ${value}, allowed UTF-8''percent-encoded`);
  }
}

function utf8(header: string, value: string, isDecoded: boolean): string {
  if (isPlainAscii(value)) return value;
  const bytes = Uint8Array.from(value, (char) => char.charCodeAt(0));
  const text = isDecoded ? value : UTF8.decode(bytes);
  if (!text.includes(LOST)) return text;
  const instead = `${header}*: UTF-8''percent-encoded`;
  throw new Refusal(400, `${header}: found bytes that are not UTF-8, allowed UTF-8, or ${instead}`);
}
