/**
 * What a request's headers ask for beside the value. On a read, whether the client has it already.
 * On a write, what this interface does not do: it is refused by name, for whoever sends it counts
 * on it.
 */

import { Refusal } from './answer.ts';

const CONTEXT = 'use X-Dynamo-Context to say which versions a write supersedes';

const UNHONOURED: readonly { header: string; status: number; instead: string }[] = [
  { header: 'Content-Range', status: 400, instead: 'a put replaces the whole value' },
  { header: 'If-Match', status: 400, instead: CONTEXT },
  { header: 'If-None-Match', status: 400, instead: CONTEXT },
  { header: 'If-Modified-Since', status: 400, instead: CONTEXT },
  { header: 'If-Unmodified-Since', status: 400, instead: CONTEXT },
];

/** Refuses a put or a delete that counts on what would not happen. */
export function checkWrite(headers: Headers): void {
  for (const { header, status, instead } of UNHONOURED) {
    if (!headers.has(header)) continue;
    throw new Refusal(status, `${header}: this header is not supported; ${instead}`);
  }
  const coding = headers.get('Content-Encoding');
  if (coding === null || coding.toLowerCase() === 'identity') return;
  const why = 'allowed identity; store the encoding in X-Dynamo-Meta-Encoding and decode on read';
  const accepted = { 'Accept-Encoding': 'identity' };
  throw new Refusal(415, `Content-Encoding: found ${coding}, ${why}`, accepted);
}

/** The answer to a read whose client has named versions that it knows, or wants. */
export function conditional(request: Request, found: Response): Response {
  const tag = found.headers.get('ETag');
  // Conditions are about one value: siblings, and nothing, are told whatever was asked.
  if (found.status !== 200 || tag === null) return found;
  const wanted = request.headers.get('If-Match');
  if (wanted !== null && !isAmong(tag, wanted)) {
    throw new Refusal(412, `If-Match: found ${wanted}, but the current value has the ETag ${tag}`, {
      ETag: tag,
    });
  }
  const known = request.headers.get('If-None-Match');
  if (known === null || !isAmong(tag, known)) return found;
  const headers = new Headers(found.headers);
  headers.delete('Content-Type');
  return new Response(null, { status: 304, headers });
}

/** A proxy that compresses a response marks its tag as weak. The tag still names the same value. */
function isAmong(tag: string, list: string): boolean {
  const tags = list.split(',').map((one) => one.trim().replace(/^W\//, ''));
  return tags.includes('*') || tags.includes(tag);
}
