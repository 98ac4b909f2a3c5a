/** The metadata that a client stores with a value. */

import {
  CONTENT_TYPE,
  HEADERS_BYTES_MAX,
  headerBytes,
  isMetadataName,
  isPlainAscii,
  metadataHeaders,
} from '../shared/metadata-headers.js';

/** Names are in lower case, as in `owner` or `edited-by`. Values are any text. */
export type Metadata = Record<string, string>;

/** How much of a value an error shows. */
const QUOTE_MAX = 60;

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

/** Returns the union of the siblings' metadata. Throws a `TypeError` if that cannot be written. */
export function keptMetadata(
  key: string,
  siblings: readonly { metadata: Metadata }[],
  contentType: string,
): Metadata {
  const kept = new Map<string, string>();
  for (const [name, value] of siblings.flatMap(({ metadata }) => Object.entries(metadata))) {
    const other = kept.get(name) ?? value;
    if (other !== value) throw conflict(key, `the metadata ${name}`, [other, value], 'metadata');
    kept.set(name, value);
  }
  const metadata = Object.fromEntries(kept);
  try {
    // An import, or the union of siblings, can give a key metadata that no put may write.
    putHeaders(metadata, contentType);
    return metadata;
  } catch (cause) {
    const problem = `The metadata of ${key} cannot be kept (${(cause as Error).message})`;
    throw new TypeError(`${problem}. Pass other metadata to update.`, { cause });
  }
}

/** Returns the siblings' media type, if any has one. Throws a `TypeError` if it cannot be kept. */
export function keptContentType(
  key: string,
  siblings: readonly { contentType: string | undefined }[],
): string | undefined {
  const types = [...new Set(siblings.flatMap(({ contentType }) => contentType || []))];
  if (types.length > 1) throw conflict(key, 'the media type', types, 'contentType');
  const [type] = types;
  if (type === undefined || isHeaderValue(type)) return type;
  const problem = `The media type of ${key}, ${quoted(type)}, cannot be kept in a header`;
  throw new TypeError(`${problem}. Pass the option contentType to update.`);
}

/** Throws a `TypeError` for a media type that a put would not store unchanged. */
export function checkContentType(type: unknown): asserts type is string {
  if (typeof type === 'string' && isHeaderValue(type)) return;
  const found = typeof type === 'string' ? quoted(type) : typeof type;
  throw new TypeError(`contentType: found ${found}, allowed a media type, such as text/html`);
}

const isHeaderValue = (text: string): boolean =>
  text !== '' && isPlainAscii(text) && text.trim() === text;

const quoted = (text: string): string =>
  JSON.stringify(text.length > QUOTE_MAX ? `${text.slice(0, QUOTE_MAX)}…` : text);

function conflict(key: string, subject: string, values: string[], option: string): TypeError {
  const found = values.slice(0, 2).map(quoted).join(' and ');
  const problem = `The siblings of ${key} conflict on ${subject}: ${found}`;
  return new TypeError(`${problem}. Pass the option ${option} to update.`);
}
