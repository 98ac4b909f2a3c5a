/** What a get found, as an answer: nothing 404, one value 200, siblings 300. */

import { metadataHeaders } from '../../shared/metadata-headers.ts';
import type { Version } from '../../shared/peer.ts';
import { joined, json } from './answer.ts';

/** Values are bytes of somebody else's: no browser is to take one for a page of ours. */
const GUARDED = {
  'Cache-Control': 'no-store',
  'Content-Security-Policy': "sandbox; default-src 'none'",
  'X-Content-Type-Options': 'nosniff',
  'Accept-Ranges': 'none',
};
const VARY = { Vary: 'Accept' };

/** How a get returns what it found. */
export type Form =
  /** One value as the body, and siblings as parts. */
  | 'multipart'
  /** One value as the body, and siblings as a JSON list. */
  | 'json'
  /** A JSON list, also for one value. */
  | 'list';

/** `tag` names exactly these versions, whichever node gives them. */
export async function versionsAnswer(
  versions: readonly Version[],
  tag: string,
  form: Form,
): Promise<Response> {
  const [first] = versions;
  if (!first || versions.every((version) => version.deleted)) return nothing(true);
  if (versions.length > 1) {
    return form === 'multipart' ? multipart(versions) : json(listed(versions), 300, VARY);
  }
  const ETag = `"${tag}"`;
  if (form === 'list') return json(listed(versions), 200, { ETag });
  const headers = new Headers([...Object.entries(GUARDED), ...metadataHeaders(first.metadata)]);
  headers.set('ETag', ETag);
  return new Response(first.value as Uint8Array<ArrayBuffer>, { status: 200, headers });
}

/** The header tells it to a `HEAD` too. Another 404, of a wrong address, has none. */
export function nothing(deleted: boolean): Response {
  const error = deleted ? 'the key was deleted' : 'the key was not found';
  return json({ error, deleted }, 404, { 'X-Dynamo-Deleted': String(deleted) });
}

function listed(versions: readonly Version[]): object[] {
  return versions.map(({ value, metadata, deleted, clock }) => {
    return { value_base64: value.toBase64(), metadata, deleted, clock };
  });
}

/** One part for each sibling. A deleted one is empty and says so. */
async function multipart(versions: readonly Version[]): Promise<Response> {
  const encode = (text: string) => new TextEncoder().encode(text);
  const parts = versions.map(({ value, metadata, deleted, clock }) => {
    const headers = [
      ...metadataHeaders(metadata),
      ['X-Dynamo-Clock', JSON.stringify(clock)],
      ['X-Dynamo-Deleted', String(deleted)],
    ];
    const head = encode(`${headers.map((pair) => `${pair.join(': ')}\r\n`).join('')}\r\n`);
    return joined([head, value]);
  });
  const boundary = await boundaryOf(joined(parts));
  const lines = parts.flatMap((part) => [encode(`--${boundary}\r\n`), part, encode('\r\n')]);
  const body = joined([...lines, encode(`--${boundary}--\r\n`)]);
  const type = `multipart/mixed; boundary="${boundary}"`;
  return new Response(body, {
    status: 300,
    headers: { ...GUARDED, 'Content-Type': type, ...VARY },
  });
}

/** Made of all that it parts, so no value can hold it; and the same on every node. */
async function boundaryOf(parts: Uint8Array<ArrayBuffer>): Promise<string> {
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', parts));
  return `sibling-${hash.subarray(0, 16).toHex()}`;
}
