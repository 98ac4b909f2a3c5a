/** Sends a request to one node after another, and classifies its failure. */

import { sleep } from '../shared/sleep.js';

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

export interface NodeRequest {
  method: 'GET' | 'PUT' | 'DELETE';
  /** Appended to a node's URL. */
  path: string;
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

const FIRST_PAUSE_MS = 200;
const PAUSE_MAX_MS = 5_000;
/** A node that asks for a longer wait is not tried again in the same call. */
const RETRY_AFTER_MAX_MS = 30_000;
/** A longer timer would fire at once. */
const TIMER_MAX_MS = 2 ** 31 - 1;
/** Node's errors from before the request is sent. Browsers do not say why a request failed. */
const NOT_SENT = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT|bad port)$/;

export class Failover {
  readonly #nodes: readonly string[];
  readonly #timeoutMs: number;
  readonly #rounds: number;
  /** Where the next call starts: the node that answered last, or the one after a failure. */
  #preferred = 0;

  constructor(nodes: readonly string[], timeoutMs: number, rounds: number) {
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
      const node = this.#nodes[index] ?? '';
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
        throw new DynamoError(`${node}: ${message}${effect}`, definite, status, { cause });
      }
      if (attempt % length === 0) await sleep(backoffMs(attempt / length), request.signal);
    }
  }

  async #attempt(node: string, request: NodeRequest): Promise<NodeResponse | Failure> {
    const { method, path, headers } = request;
    // Some supported browsers have no `AbortSignal.any`.
    const controller = new AbortController();
    const { signal } = controller;
    const abort = () => controller.abort(request.signal?.reason);
    const timeOut = () => controller.abort(new DOMException('No response.', 'TimeoutError'));
    const timer = setTimeout(timeOut, Math.min(this.#timeoutMs, TIMER_MAX_MS));
    request.signal?.addEventListener('abort', abort);
    const body = request.body as Uint8Array<ArrayBuffer> | undefined;
    try {
      const response = await fetch(node + path, { method, headers, body, signal });
      const bytes = new Uint8Array(await response.arrayBuffer());
      const received = { status: response.status, headers: response.headers, body: bytes };
      return (request.isResult?.(received) ?? isResult(method, received))
        ? received
        : failureOf(received);
    } catch (thrown) {
      const { message, cause } = thrown as Error & { cause?: { code?: string; message?: string } };
      const reason = cause?.code ?? cause?.message ?? message;
      const definite = NOT_SENT.test(reason);
      const isTimeout = signal.aborted && !request.signal?.aborted;
      const what = isTimeout ? `within ${this.#timeoutMs} ms` : `(${reason})`;
      return { message: `no response ${what}`, status: 0, definite, cause: thrown };
    } finally {
      clearTimeout(timer);
      request.signal?.removeEventListener('abort', abort);
    }
  }
}

/** Checks the headers too, so that another server's response does not count. */
function isResult(method: string, { status, headers }: NodeResponse): boolean {
  if (method === 'GET' && status === 404) return headers.has('X-Dynamo-Deleted');
  const statuses = method === 'GET' ? [200, 300] : [204];
  return statuses.includes(status) && headers.has('X-Dynamo-Context');
}

function failureOf({ status, headers, body }: NodeResponse): Failure {
  let reported: { error?: string; definite?: boolean } | null = null;
  try {
    reported = JSON.parse(new TextDecoder().decode(body));
  } catch {
    // Not from a node: a proxy's error page, for example.
  }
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
