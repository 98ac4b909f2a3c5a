/** Responses, errors, bounded reading of request bodies, and authentication. */

import { fileText } from '../../shared/file-text.ts';
import { nonceOfToken } from '../../shared/http-token.ts';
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
    // Status 503 promises that nothing was written, and 504 that something may have been.
    const effect = [503, 504].includes(this.status) && { definite: this.status === 503 };
    return json({ error: this.message, ...effect, ...this.more }, this.status, this.headers);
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
  const response = error.answer();
  if (!(await drain(request))) response.headers.set('Connection', 'close');
  return response;
}

/** Rethrows the module's validation error as status 400. */
export function badRequest(error: unknown): never {
  if (error instanceof Refusal || isTrap(error)) throw error;
  throw new Refusal(400, error instanceof Error ? error.message : String(error));
}

/**
 * How much of a refused body is read. A runtime resets a connection that has unread bytes, and many
 * clients then lose the response or their next request.
 */
const DRAIN_MAX = { bytes: 16 << 20, ms: 5_000 };

/** Discards an unread body. Returns false if the connection cannot be used again. */
async function drain(request: Request): Promise<boolean> {
  const { headers } = request;
  if (request.bodyUsed || ['GET', 'HEAD'].includes(request.method)) return true;
  // A client that waits for 100 Continue has not sent its body.
  if (headers.has('Expect') || Number(headers.get('Content-Length')) > DRAIN_MAX.bytes)
    return false;
  return !request.body || request.body.locked || discard(request.body.getReader());
}

/** Reads the rest of a body. Returns whether it ended within the limits. */
async function discard(reader: ReadableStreamDefaultReader<Uint8Array>): Promise<boolean> {
  let isComplete = true;
  const giveUp = () => {
    isComplete = false;
    reader.cancel().catch(() => undefined);
  };
  const timer = setTimeout(giveUp, DRAIN_MAX.ms);
  try {
    for (let bytes = 0; isComplete;) {
      const { value } = await reader.read();
      if (!value) break;
      bytes += value.length;
      if (bytes > DRAIN_MAX.bytes) giveUp();
    }
    return isComplete;
  } catch {
    return false;
  } finally {
    clearTimeout(timer);
  }
}

export function wrongMethod(found: string, allowed: string): Refusal {
  return new Refusal(405, `method: found ${found}, allowed ${allowed}`, { Allow: allowed });
}

/**
 * The whole body, or 413 if it is longer. The rest of it is never kept.
 * `instead` says what to do with more.
 */
export async function readBody(
  request: Request,
  bytesMax: number,
  instead: string,
): Promise<Uint8Array> {
  const tooLong = (found: string, headers = {}) => {
    const error = `body: found ${found} bytes, allowed ${bytesMax}; ${instead}`;
    return new Refusal(413, error, headers);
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
      throw tooLong(
        `more than ${bytesMax}`,
        (await discard(reader)) ? {} : { Connection: 'close' },
      );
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

/** Throws status 401 unless `hasSecret` holds. */
export function checkSecret(request: Request, secret: string, ownToken?: string): void {
  if (hasSecret(request, secret, ownToken)) return;
  const why = authenticationError(tokenOf(request), ownToken);
  throw new Refusal(401, `Authorization: ${why}`, { 'WWW-Authenticate': 'Bearer' });
}

/** Whether the bearer token is `secret`, in either case, or the token for this process's nonce. */
export function hasSecret(request: Request, secret: string, ownToken?: string): boolean {
  const token = tokenOf(request);
  if (token === undefined) return false;
  if (ownToken !== undefined && isSame(token, ownToken)) return true;
  return isSame(token.toLowerCase(), secret.toLowerCase());
}

function authenticationError(token: string | undefined, ownToken = ''): string {
  const nonce = token && nonceOfToken(token);
  if (nonce && nonce !== nonceOfToken(ownToken)) {
    return (
      'found a token for another process, allowed one for this node’s nonce. ' +
      'Behind a load balancer, use HTTPS, or pass sendSecret: true or --send-secret'
    );
  }
  const found = token ? 'a different secret' : 'no secret';
  return `found ${found}, allowed Bearer and the secret, 32 hex digits`;
}

const tokenOf = (request: Request): string | undefined =>
  /^Bearer +(\S+) *$/i.exec(request.headers.get('Authorization') ?? '')?.[1];

/** Decodes a body that was sent from a file. */
export function bodyText(body: Uint8Array): string {
  try {
    return fileText(body);
  } catch (error) {
    throw new Refusal(400, `body: ${(error as Error).message}`);
  }
}
