/**
 * Metadata as headers, both ways. A header's name is in lower case whatever was sent. A value that
 * is not plain ASCII travels as RFC 8187 has it: `X-Dynamo-Meta-Who*: UTF-8''J%C3%BCrgen`.
 */

import { Refusal } from './answer.ts';

const PREFIX = 'x-dynamo-meta-';
const CONTENT_TYPE = 'content-type';
const TOKEN = /^[!#$%&'+\-.^_`|~0-9a-z]+$/;
const PLAIN = /^[\x20-\x7e]*$/;
const EXTENDED = /^UTF-8'[^']*'(.*)$/i;
/**
 * As many bytes of headers as may come back with a value: many clients take 16 KiB in all, and the
 * context wants its share.
 */
const HEADERS_BYTES_MAX = 12 << 10;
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
  if (type && !PLAIN.test(type)) {
    throw new Refusal(400, `Content-Type: found ${type}, allowed ASCII`);
  }
  if (type) metadata[CONTENT_TYPE] = type;
  for (const [header, value] of headers) {
    if (!header.startsWith(PREFIX)) continue;
    const isExtended = header.endsWith('*');
    const name = header.slice(PREFIX.length, isExtended ? -1 : undefined);
    if (!TOKEN.test(name) || name === CONTENT_TYPE || name === '__proto__') {
      throw new Refusal(400, `${header}: this name is not valid in a response header`);
    }
    metadata[name] = isExtended ? extended(header, value) : utf8(header, value, isDecoded);
  }
  const pairs = metadataHeaders(metadata);
  const length = pairs.reduce((sum, pair) => sum + pair.join(': \r\n').length, 0);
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
  if (PLAIN.test(value)) return value;
  const bytes = Uint8Array.from(value, (char) => char.charCodeAt(0));
  const text = isDecoded ? value : UTF8.decode(bytes);
  if (!text.includes(LOST)) return text;
  const instead = `${header}*: UTF-8''percent-encoded`;
  throw new Refusal(400, `${header}: found bytes that are not UTF-8, allowed UTF-8, or ${instead}`);
}

/** The headers of a version, as pairs. A name that no header can have is left to the JSON. */
export function metadataHeaders(metadata: Record<string, string>): [string, string][] {
  const pairs: [string, string][] = [];
  const type = metadata[CONTENT_TYPE] ?? '';
  pairs.push(['Content-Type', type && PLAIN.test(type) ? type : 'application/octet-stream']);
  for (const [name, value] of Object.entries(metadata)) {
    if (name === CONTENT_TYPE || !TOKEN.test(name)) continue;
    if (PLAIN.test(value) && value.trim() === value) pairs.push([`X-Dynamo-Meta-${name}`, value]);
    else pairs.push([`X-Dynamo-Meta-${name}*`, `UTF-8''${percent(value)}`]);
  }
  return pairs;
}

/** Also what `encodeURIComponent` leaves and RFC 8187 does not. Half a pair becomes U+FFFD. */
function percent(value: string): string {
  const whole = new TextDecoder().decode(new TextEncoder().encode(value));
  return encodeURIComponent(whole).replace(/[!'()*]/g, (char) => {
    return `%${char.charCodeAt(0).toString(16).toUpperCase()}`;
  });
}
