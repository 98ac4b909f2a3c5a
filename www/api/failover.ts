/** Sends a request to one node after another, and classifies its failure. */

import { noNonceError, nonceIn, offersNoNonce } from '../shared/http-token.js';
import { sleep } from '../shared/sleep.js';
import type { Credential } from './credential.js';

/** A request that failed. */
export class DynamoError extends Error {
  override readonly name = 'DynamoError';
  /** True if nothing was written. False if the write may have taken effect, or still may. */
  readonly definite: boolean;
  /** The HTTP status of the last attempt; 0 if it had no response. */
  readonly status: number;

  constructor(message: string, definite: boolean, status: number, options?: ErrorOptions) {
    super(message, options);
    this.definite = definite;
    this.status = status;
  }
}

export interface Endpoint {
  /** The node's URL, without `/rings/…`. */
  url: string;
  nonceUrl: string;
  credential: Credential;
}

export interface NodeRequest {
  method: 'GET' | 'PUT' | 'DELETE';
  /** Appended to a node's URL. */
  path: string;
  /** Each attempt sets `Authorization` for its own node. */
  headers: Headers;
  body?: Uint8Array;
  signal?: AbortSignal;
  /** Whether a response is the result. By default, that of a request for a key. */
  isResult?(response: NodeResponse): boolean;
}

export interface NodeResponse {
  status: number;
  headers: Headers;
  body: Uint8Array;
}

interface Failure {
  message: string;
  status: number;
  /** Whether the node certainly did nothing. */
  definite: boolean;
  cause?: unknown;
  /** The time, by `performance.now()`, before which the node asked not to be tried again. */
  retryAt?: number;
}

/** A response to the request for a nonce that has none. */
class NoNonce extends Error {
  readonly failure: Failure;

  constructor(response: NodeResponse) {
    super();
    this.failure = { ...failureOf(response), definite: true };
    if (offersNoNonce(response.status))
      this.failure.message = noNonceError(this.failure.message, 'sendSecret: true');
  }
}

const FIRST_PAUSE_MS = 200;
const PAUSE_MAX_MS = 5_000;
/** A node that asks for a longer wait is not tried again in the same call. */
const RETRY_AFTER_MAX_MS = 30_000;
/** A longer timer would fire at once. */
const TIMER_MAX_MS = 2 ** 31 - 1;
/** Node's errors from before the request is sent. Browsers do not say why a request failed. */
const NOT_SENT = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT|bad port)$/;

export class Failover {
  readonly #nodes: readonly Endpoint[];
  readonly #timeoutMs: number;
  readonly #rounds: number;
  /** Where the next call starts: the node that answered last, or the one after a failure. */
  #preferred = 0;

  constructor(nodes: readonly Endpoint[], timeoutMs: number, rounds: number) {
    this.#nodes = nodes;
    this.#timeoutMs = timeoutMs;
    this.#rounds = rounds;
  }

  /** Returns the first successful response, or throws a `DynamoError`. */
  async send(request: NodeRequest): Promise<NodeResponse> {
    const { length } = this.#nodes;
    const first = this.#preferred;
    // One indefinite attempt makes a write indefinite, whatever follows it.
    let definite = true;
    const failures = new Map<number, Failure>();
    for (let attempt = 1; ; attempt++) {
      const index = (first + attempt - 1) % length;
      const previous = failures.get(index);
      const waitMs = (previous?.retryAt ?? 0) - performance.now();
      const isSkipped = previous !== undefined && waitMs > RETRY_AFTER_MAX_MS;
      if (waitMs > 0 && !isSkipped) await sleep(Math.ceil(waitMs), request.signal);
      if (request.signal?.aborted) {
        throw new DynamoError('The request was aborted.', definite, 0, {
          cause: request.signal.reason,
        });
      }
      const node = this.#nodes[index] as Endpoint;
      const outcome = isSkipped ? previous : await this.#attempt(node, request);
      if ('body' in outcome) {
        this.#preferred = index;
        return outcome;
      }
      definite &&= outcome.definite || request.method === 'GET';
      const { message, status, cause } = outcome;
      failures.set(index, outcome);
      // Also after the caller's own deadline, or every call would spend it on a frozen node.
      if (isRetriable(status) && this.#preferred === index) this.#preferred = (index + 1) % length;
      if (!isRetriable(status) || attempt >= length * this.#rounds) {
        const effect = definite ? '' : ' (the write may have taken effect)';
        throw new DynamoError(`${node.url}: ${message}${effect}`, definite, status, { cause });
      }
      if (attempt % length === 0) await sleep(backoffMs(attempt / length), request.signal);
    }
  }

  async #attempt(node: Endpoint, request: NodeRequest): Promise<NodeResponse | Failure> {
    const { method, path, headers } = request;
    const { credential } = node;
    // Some supported browsers have no `AbortSignal.any`.
    const controller = new AbortController();
    const { signal } = controller;
    const abort = () => controller.abort(request.signal?.reason);
    const timeOut = () => controller.abort(new DOMException('No response.', 'TimeoutError'));
    const timer = setTimeout(timeOut, Math.min(this.#timeoutMs, TIMER_MAX_MS));
    request.signal?.addEventListener('abort', abort);
    const body = request.body as Uint8Array<ArrayBuffer> | undefined;
    let mayHaveEffect = false;
    try {
      for (let isRepeat = false; ; isRepeat = true) {
        const token = await credential.token(() => fetchNonce(node.nonceUrl, signal), signal);
        headers.set('Authorization', `Bearer ${token}`);
        mayHaveEffect = true;
        const received = await exchange(node.url + path, { method, headers, body, signal });
        if (request.isResult?.(received) ?? isResult(method, received)) return received;
        if (received.status !== 401 || credential.isSecret || isRepeat) return failureOf(received);
        // The node may have restarted with a new nonce.
        mayHaveEffect = false;
        credential.discard(token);
      }
    } catch (thrown) {
      if (thrown instanceof NoNonce) return thrown.failure;
      const { message, cause } = thrown as Error & { cause?: { code?: string; message?: string } };
      const reason = cause?.code ?? cause?.message ?? message;
      const definite = !mayHaveEffect || NOT_SENT.test(reason);
      const isTimeout = signal.aborted && !request.signal?.aborted;
      const what = isTimeout ? `within ${this.#timeoutMs} ms` : `(${reason})`;
      return { message: `no response ${what}`, status: 0, definite, cause: thrown };
    } finally {
      clearTimeout(timer);
      request.signal?.removeEventListener('abort', abort);
    }
  }
}

async function exchange(url: string, init: RequestInit): Promise<NodeResponse> {
  const response = await fetch(url, init);
  const body = new Uint8Array(await response.arrayBuffer());
  return { status: response.status, headers: response.headers, body };
}

async function fetchNonce(url: string, signal: AbortSignal): Promise<string> {
  // After a redirect, the token for a running node would go to the address that redirected.
  const response = await exchange(url, { redirect: 'manual', signal });
  const nonce = response.status === 200 && nonceIn(jsonOf(response.body));
  if (!nonce) throw new NoNonce(response);
  return nonce;
}

function jsonOf(body: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(body));
  } catch {
    // Not from a node: a proxy's error page, for example.
    return null;
  }
}

/** Checks the headers too, so that another server's response does not count. */
function isResult(method: string, { status, headers }: NodeResponse): boolean {
  if (method === 'GET' && status === 404) return headers.has('X-Dynamo-Deleted');
  const statuses = method === 'GET' ? [200, 300] : [204];
  return statuses.includes(status) && headers.has('X-Dynamo-Context');
}

function failureOf({ status, headers, body }: NodeResponse): Failure {
  const reported = jsonOf(body) as { error?: string; definite?: boolean } | null;
  const definite = reported?.definite ?? (status >= 400 && status < 500);
  const message = reported?.error ?? `unexpected response, status ${status}`;
  return { message, status, definite, retryAt: performance.now() + retryAfterMs(headers) };
}

/** Reads `Retry-After`, which is seconds or a date (RFC 9110, section 10.2.3). */
function retryAfterMs(headers: Headers): number {
  const value = headers.get('Retry-After') ?? '';
  return (/^\d+$/.test(value) ? 1000 * Number(value) : Date.parse(value) - Date.now()) || 0;
}

const isRetriable = (status: number): boolean => status === 0 || status === 429 || status >= 500;

/** Exponential backoff with jitter. */
const backoffMs = (round: number): number =>
  Math.min(PAUSE_MAX_MS, FIRST_PAUSE_MS * 2 ** (round - 1)) * (0.5 + Math.random() / 2);
