/** Responses, errors, bounded reading of request bodies, and authentication. */

import { isTrap } from '../../shared/trap.ts';

/** An answer in place of the one that was asked for. */
export class Refusal extends Error {
  readonly status: number;
  readonly headers: Record<string, string>;
  /** What the JSON body says besides `error`. */
  readonly more: Record<string, unknown>;

  constructor(
    status: number,
    error: string,
    headers: Record<string, string> = {},
    more: Record<string, unknown> = {},
  ) {
    super(error);
    this.status = status;
    this.headers = headers;
    this.more = more;
  }

  answer(): Response {
    return json({ error: this.message, ...this.more }, this.status, this.headers);
  }
}

/** Nothing was done, and a moment later it would have been. */
export function notYet(why: string): Refusal {
  const more = { definite: true, needed: 0, reached: 0 };
  return new Refusal(503, why, { 'Retry-After': '1' }, more);
}

export function json(value: unknown, status = 200, headers: Record<string, string> = {}): Response {
  const all = { 'Content-Type': 'application/json', 'Cache-Control': 'no-store', ...headers };
  return new Response(`${JSON.stringify(value)}\n`, { status, headers: all });
}

export function text(line: string, status = 200): Response {
  return new Response(`${line}\n`, {
    status,
    headers: { 'Content-Type': 'text/plain; charset=utf-8' },
  });
}

/** Runs a handler and turns a thrown `Refusal` into its response. */
export function answered(request: Request, work: () => Promise<Response>): Promise<Response> {
  return work().catch((error: unknown) => errorResponse(request, error));
}

/** Returns the response for a `Refusal`, and rethrows any other error. */
export async function errorResponse(request: Request, error: unknown): Promise<Response> {
  if (!(error instanceof Refusal)) throw error;
  await drain(request);
  return error.answer();
}

/** Rethrows the module's validation error as status 400. */
export function badRequest(error: unknown): never {
  if (error instanceof Refusal || isTrap(error)) throw error;
  throw new Refusal(400, error instanceof Error ? error.message : String(error));
}

/** A connection with unread bytes is closed, under a client that meant to use it again. */
const DRAINED_BYTES_MAX = 1 << 16;

async function drain(request: Request): Promise<void> {
  // Who asks beforehand whether to send a body is told by the answer that nobody wants it.
  if (request.headers.has('Expect')) return;
  const length = Number(request.headers.get('Content-Length') ?? DRAINED_BYTES_MAX + 1);
  if (request.bodyUsed || !(length <= DRAINED_BYTES_MAX)) return;
  await readBody(request, DRAINED_BYTES_MAX, '').catch(() => undefined);
}

export function wrongMethod(found: string, allowed: string): Refusal {
  return new Refusal(405, `method: found ${found}, allowed ${allowed}`, { Allow: allowed });
}

/**
 * The whole body, or 413 as soon as it is known to be longer. The rest of it is never read.
 * `instead` says what to do with more.
 */
export async function readBody(
  request: Request,
  bytesMax: number,
  instead: string,
): Promise<Uint8Array> {
  const tooLong = (found: string) => {
    return new Refusal(413, `body: found ${found} bytes, allowed ${bytesMax}; ${instead}`);
  };
  const told = Number(request.headers.get('Content-Length') ?? 0);
  if (told > bytesMax) throw tooLong(String(told));
  // The runtime enforces a declared length, and this is much faster than a stream.
  if (told > 0) return new Uint8Array(await request.arrayBuffer().catch(brokenOff));
  if (!request.body) return new Uint8Array();
  const reader = request.body.getReader();
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read().catch(brokenOff);
    if (done || !value) return joined(chunks);
    length += value.length;
    if (length > bytesMax) {
      await reader.cancel().catch(() => undefined);
      throw tooLong(`more than ${bytesMax}`);
    }
    chunks.push(value);
  }
}

/** The client has gone in the middle, or its chunks are none: no fault of this host. */
function brokenOff(): never {
  throw new Refusal(400, 'body: the upload ended early; send the request again');
}

export function joined(chunks: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(chunks.reduce((sum, chunk) => sum + chunk.length, 0));
  let at = 0;
  for (const chunk of chunks) {
    whole.set(chunk, at);
    at += chunk.length;
  }
  return whole;
}

/** Equal texts, in a time that depends on their lengths only. */
export function isSame(one: string, other: string): boolean {
  let difference = one.length ^ other.length;
  for (let i = 0; i < one.length; i++) {
    difference |= one.charCodeAt(i) ^ other.charCodeAt(i % other.length);
  }
  return difference === 0;
}

/** Throws status 401 unless the request's bearer token is `secret`, in either case. */
export function checkSecret(request: Request, secret: string): void {
  const token = /^Bearer +(\S+) *$/i.exec(request.headers.get('Authorization') ?? '')?.[1];
  if (token && isSame(token.toLowerCase(), secret.toLowerCase())) return;
  const found = token ? 'a different secret' : 'no secret';
  const why = `Authorization: found ${found}, allowed Bearer and the secret, 32 hex digits`;
  throw new Refusal(401, why, { 'WWW-Authenticate': 'Bearer' });
}
