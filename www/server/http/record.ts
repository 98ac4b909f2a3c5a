/** The JSON form of a key with its siblings, as exports and imports use it. */

import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from '../../shared/generated/limits.ts';
import type { Version } from '../../shared/peer.ts';

/** A version without its vector clock and id, which have no meaning in another ring. */
export type Sibling = Omit<Version, 'clock' | 'id'>;

export interface KeyRecord {
  key: Uint8Array;
  versions: Sibling[];
}

/** The limits of one import request. Any record that a ring can store fits. */
export const BATCH = { bytesMax: 4 << 20, recordsMax: 1_000 };

type Fields = Record<string, unknown>;

const ENCODER = new TextEncoder();
const DECODER = new TextDecoder('utf-8', { fatal: false, ignoreBOM: true });
/** Invalid UTF-8, or a control character other than tab and newline. */
const BINARY = /\ufffd|[^\P{Cc}\t\n\r]/u;

/** Returns `{ NAME: text }` for text, and `{ NAME_base64: … }` for other bytes. */
export function encodeBytes(name: string, bytes: Uint8Array): Record<string, string> {
  const text = DECODER.decode(bytes);
  return BINARY.test(text) ? { [`${name}_base64`]: bytes.toBase64() } : { [name]: text };
}

function encodeSibling({ value, metadata, deleted }: Sibling): Fields {
  if (deleted) return { deleted };
  const sorted = Object.entries(metadata).sort(([a], [b]) => (a < b ? -1 : 1));
  return { ...encodeBytes('value', value), metadata: Object.fromEntries(sorted) };
}

/** Returns a text that is equal for siblings with equal content. */
export function fingerprint(sibling: Sibling): string {
  return JSON.stringify(encodeSibling(sibling));
}

/** Sorts the siblings by content, so that rings with equal data give identical exports. */
export function encodeRecord({ key, versions }: KeyRecord): Fields {
  const sorted = [...versions].sort((a, b) => (fingerprint(a) < fingerprint(b) ? -1 : 1));
  return { ...encodeBytes('key', key), versions: sorted.map(encodeSibling) };
}

/** Validates a parsed record. Throws an error that names the field. */
export function decodeRecord(json: unknown): KeyRecord {
  const fields = objectOf(json, 'a record', ['key', 'key_base64', 'versions']);
  const key = decodeBytes('key', fields);
  if (key.length < 1 || key.length > KEY_BYTES_MAX) {
    throw new Error(`the key has ${key.length} bytes; it must have 1 to ${KEY_BYTES_MAX}`);
  }
  const { versions } = fields;
  // An export has the siblings of all replicas, which may be more than one replica can store.
  if (!Array.isArray(versions) || versions.length < 1) {
    throw new Error('"versions" must be an array of 1 or more versions');
  }
  return { key, versions: versions.map(decodeSibling) };
}

function decodeSibling(json: unknown): Sibling {
  const fields = objectOf(json, 'a version', ['value', 'value_base64', 'metadata', 'deleted']);
  const { deleted = false } = fields;
  if (typeof deleted !== 'boolean') throw new Error('"deleted" must be true or false');
  if (deleted) return { value: new Uint8Array(), metadata: {}, deleted };
  const value = decodeBytes('value', fields);
  const metadata: Record<string, string> = {};
  for (const [name, text] of Object.entries(objectOf(fields.metadata ?? {}, '"metadata"'))) {
    if (name === '__proto__') throw new Error('metadata cannot be named "__proto__"');
    metadata[name] = stringOf(text, `metadata.${name}`);
  }
  const size = contentBytes(value, metadata);
  if (size > VALUE_BYTES_MAX) {
    throw new Error(`a value has ${size} bytes with its metadata; the limit is ${VALUE_BYTES_MAX}`);
  }
  return { value, metadata, deleted };
}

/** Returns the size that counts toward `VALUE_BYTES_MAX`. */
export function contentBytes(value: Uint8Array, metadata: Record<string, string>): number {
  return value.length + ENCODER.encode(Object.entries(metadata).flat().join('')).length;
}

/** The inverse of `encodeBytes`. */
export function decodeBytes(name: string, fields: Fields): Uint8Array {
  const [text, encoded] = [fields[name], fields[`${name}_base64`]];
  if ((text === undefined) === (encoded === undefined)) {
    throw new Error(`give either "${name}" or "${name}_base64"`);
  }
  if (encoded === undefined) return ENCODER.encode(stringOf(text, name));
  try {
    return Uint8Array.fromBase64(stringOf(encoded, name));
  } catch {
    throw new Error(`"${name}_base64" is not valid base64`);
  }
}

function stringOf(json: unknown, name: string): string {
  // An unpaired surrogate has no UTF-8 form.
  if (typeof json === 'string' && !/\p{Cs}/u.test(json)) return json;
  throw new Error(`"${name}" must be a string of valid Unicode`);
}

function objectOf(json: unknown, what: string, allowed?: string[]): Fields {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    throw new Error(`${what} must be a JSON object`);
  }
  const unknown = allowed && Object.keys(json).find((name) => !allowed.includes(name));
  if (unknown) throw new Error(`${what} has no field "${unknown}"; use ${allowed.join(', ')}`);
  return json as Fields;
}
