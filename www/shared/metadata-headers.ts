/**
 * Writes metadata as headers, for a node's responses and the client's puts. A value that is not
 * plain ASCII is encoded as in RFC 8187: `X-Dynamo-Meta-Who*: UTF-8''J%C3%BCrgen`.
 */

/** The name under which a version's metadata has its media type. */
export const CONTENT_TYPE = 'content-type';
/** Many clients accept 16 KiB of headers in all, and the context needs its share. */
export const HEADERS_BYTES_MAX = 12 << 10;

const TOKEN = /^[!#$%&'+\-.^_`|~0-9a-z]+$/;

export const isPlainAscii = (text: string): boolean => /^[\x20-\x7e]*$/.test(text);

/** Whether a header `X-Dynamo-Meta-NAME` can have this name. HTTP does not preserve case. */
export const isMetadataName = (name: string): boolean =>
  TOKEN.test(name) && name !== CONTENT_TYPE && name !== '__proto__';

/** Returns the headers of a version. It leaves out the names that no header can have. */
export function metadataHeaders(metadata: Record<string, string>): [string, string][] {
  const type = metadata[CONTENT_TYPE];
  const pairs: [string, string][] = [
    ['Content-Type', type && isPlainAscii(type) ? type : 'application/octet-stream'],
  ];
  for (const [name, value] of Object.entries(metadata)) {
    if (!isMetadataName(name)) continue;
    if (isPlainAscii(value) && value.trim() === value) pairs.push([`X-Dynamo-Meta-${name}`, value]);
    else pairs.push([`X-Dynamo-Meta-${name}*`, `UTF-8''${percentEncoded(value)}`]);
  }
  return pairs;
}

/** Returns the size that counts toward `HEADERS_BYTES_MAX`. */
export const headerBytes = (pairs: readonly [string, string][]): number =>
  pairs.reduce((sum, pair) => sum + pair.join(': \r\n').length, 0);

/** RFC 8187 escapes more than `encodeURIComponent`. An unpaired surrogate becomes U+FFFD. */
function percentEncoded(value: string): string {
  return encodeURIComponent(value.replace(/\p{Cs}/gu, '\ufffd')).replace(
    /[!'()*]/g,
    (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}
