/** What every face of an edge host needs: answers, and a body that is read only so far. */

/** What a face reads of a request. A runtime's own `Request` has it all. */
export interface Asked {
  readonly method: string;
  readonly url: string;
  readonly headers: Headers;
  /** Tells that the client has gone. */
  readonly signal: AbortSignal;
  readonly body: { getReader(): Reader } | null;
  readonly bodyUsed: boolean;
}

interface Reader {
  read(): Promise<{ done?: boolean; value?: Uint8Array }>;
  cancel(): Promise<unknown>;
}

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

/** Runs a face; what it throws as a [`Refusal`] is the answer. */
export async function answered(request: Asked, work: () => Promise<Response>): Promise<Response> {
  try {
    return await work();
  } catch (thrown) {
    if (!(thrown instanceof Refusal)) throw thrown;
    await drain(request);
    return thrown.answer();
  }
}

/** A connection with unread bytes is closed, under a client that meant to use it again. */
const DRAINED_BYTES_MAX = 1 << 16;

async function drain(request: Asked): Promise<void> {
  // Who asks beforehand whether to send a body is told by the answer that nobody wants it.
  if (request.headers.has('Expect')) return;
  const length = Number(request.headers.get('Content-Length') ?? DRAINED_BYTES_MAX + 1);
  if (!request.body || request.bodyUsed || !(length <= DRAINED_BYTES_MAX)) return;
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
  request: Asked,
  bytesMax: number,
  instead: string,
): Promise<Uint8Array> {
  const tooLong = (found: string) => {
    return new Refusal(413, `body: found ${found} bytes, allowed ${bytesMax}; ${instead}`);
  };
  const told = Number(request.headers.get('Content-Length') ?? 0);
  if (told > bytesMax) throw tooLong(String(told));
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
  throw new Refusal(400, 'body: found only a part of it, allowed the whole');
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

/** The secret of `Authorization: Bearer`, or nothing. */
export function bearer(request: Asked): string | null {
  const found = /^Bearer +(\S+) *$/i.exec(request.headers.get('Authorization') ?? '');
  return found?.[1] ?? null;
}

/** Equal texts, in a time that depends on their lengths only. */
export function isSame(one: string, other: string): boolean {
  const [a, b] = [new TextEncoder().encode(one), new TextEncoder().encode(other)];
  let difference = a.length ^ b.length;
  for (let i = 0; i < a.length; i++) difference |= (a[i] ?? 0) ^ (b[i % b.length] ?? 0);
  return difference === 0;
}

/** Nothing that looks like a secret, or another than the one that is kept here. */
export function noSecret(request: Asked): Refusal {
  const found = bearer(request) === null ? 'no secret' : 'another secret than the one kept here';
  const why = `Authorization: found ${found}, allowed Bearer and the secret, 32 hex digits`;
  return new Refusal(401, why, { 'WWW-Authenticate': 'Bearer' });
}
