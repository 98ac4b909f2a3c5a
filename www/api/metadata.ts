/** The metadata that a client stores with a value. */

import {
  CONTENT_TYPE,
  HEADERS_BYTES_MAX,
  headerBytes,
  isMetadataName,
  metadataHeaders,
} from '../shared/metadata-headers.js';

/** Names are in lower case, as in `owner` or `edited-by`. Values are any text. */
export type Metadata = Record<string, string>;

/** Returns the headers of a put. Throws a `TypeError` for metadata that a node would not store. */
export function putHeaders(metadata: Metadata, contentType: string): [string, string][] {
  // A Map or an array would silently be stored as something else.
  const kind = Object.prototype.toString.call(metadata).slice('[object '.length, -1);
  if (kind !== 'Object') throw new TypeError(`metadata: found ${kind}, allowed a plain object`);
  for (const [name, value] of Object.entries(metadata)) checkEntry(name, value);
  const headers = metadataHeaders({ ...metadata, [CONTENT_TYPE]: contentType });
  const size = headerBytes(headers);
  if (size <= HEADERS_BYTES_MAX) return headers;
  throw new TypeError(`metadata: found ${size} bytes of headers, allowed ${HEADERS_BYTES_MAX}`);
}

function checkEntry(name: string, value: unknown): void {
  if (name === CONTENT_TYPE) {
    throw new TypeError(`metadata: found the name ${name}, which only the codec may set`);
  }
  if (!isMetadataName(name)) {
    const allowed = 'a header name in lower case, such as edited-by';
    throw new TypeError(`metadata: found the name ${JSON.stringify(name)}, allowed ${allowed}`);
  }
  if (typeof value !== 'string') {
    throw new TypeError(`metadata.${name}: found ${typeof value}, allowed a string`);
  }
  if (/\p{Cs}/u.test(value)) {
    throw new TypeError(`metadata.${name}: found an unpaired surrogate, allowed valid Unicode`);
  }
}

/**
 * Returns the union of the siblings' metadata. Of several values for one name, the one that sorts
 * last wins, so that every client chooses the same.
 */
export function mergedMetadata(siblings: readonly { metadata: Metadata }[]): Metadata {
  const merged = new Map<string, string>();
  for (const [name, value] of siblings.flatMap(({ metadata }) => Object.entries(metadata))) {
    if (value >= (merged.get(name) ?? '')) merged.set(name, value);
  }
  return Object.fromEntries(merged);
}
