/** The HTTP client of the `ring` commands, and the options that they share. */

import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { text as readText } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import {
  noNonceError,
  nonceIn,
  offersNoNonce,
  sendsSecretTo,
  tokenFor,
} from '../../../shared/http-token.ts';
import { Mistake } from '../../adapters/node/mistake.ts';
import { BadFlag, socketUrl } from '../flags.ts';
import { readSecret } from '../node-secret.ts';

export const CONNECTION_OPTIONS = {
  url: { type: 'string' },
  ring: { type: 'string' },
  'secret-file': { type: 'string' },
  'send-secret': { type: 'boolean' },
} as const;

export const CONNECTION_FLAGS_USAGE = `\
  --url ADDRESS        any node of the ring: HOST:PORT or a URL (default: DYNAMO_URL)
  --secret-file FILE   the file with the ring's secret (default: the value of DYNAMO_SECRET)
  --send-secret        send the secret itself over plain HTTP, to a load balancer or an older node
  --ring RING          fail unless the node is in this ring`;

export const CONNECTION_USAGE = `${CONNECTION_FLAGS_USAGE}

Exit status: 0 on success, 1 if the operation failed, 2 for invalid arguments or input.`;

/** The pauses before each retry of a request that a busy or changing ring could not serve. */
const RETRY_MS = [250, 500, 1_000, 2_000, 4_000];
const RESET_RETRY_MS = [100, 500, 1_000];
const TRANSIENT = [429, 502, 503, 504];
const TIMEOUT_MS = 60_000;

// The commands hold one page at a time, but V8 would let its heap grow with their garbage.
setFlagsFromString('--optimize-for-size --semi-space-growth-factor=1');

export interface ConnectionFlags {
  url?: string;
  ring?: string;
  'secret-file'?: string;
  'send-secret'?: boolean;
}

/** A request whose body may have been too large for a proxy in front of the node. */
export class BodyRefused extends Mistake {}

/** The server responds, but not as a node does. */
export class NotANode extends Mistake {}

/** The connection broke, as when a node closes an idle one just as a request leaves. */
class ConnectionReset extends Mistake {}

/** An error response of a node, which may say more than its message. */
export class ErrorResponse extends Mistake {
  readonly httpStatus: number;
  readonly body: object;

  constructor(message: string, httpStatus: number, body: object = {}) {
    super(message);
    this.httpStatus = httpStatus;
    this.body = body;
  }
}

export class RingClient {
  readonly #url: string;
  readonly #secret: string;
  readonly #sendsSecret: boolean;
  readonly #signal?: AbortSignal;
  /** The token for the node's last known nonce. */
  #token?: string;

  private constructor(url: string, secret: string, flags: ConnectionFlags, signal?: AbortSignal) {
    this.#sendsSecret = sendsSecretTo(url, flags['send-secret']);
    this.#signal = signal;
    this.#url = url;
    this.#secret = secret;
  }

  /**
   * Asks the node for the name of its ring, unless the flags or the URL give it. `signal` ends this
   * and all later requests.
   */
  static async connect(flags: ConnectionFlags, signal?: AbortSignal): Promise<RingClient> {
    const address = flags.url ?? process.env.DYNAMO_URL;
    if (!address) throw new BadFlag('give the address of a node with --url HOST:PORT');
    const secret = readSecret(flags['secret-file']);
    if (!secret) throw new BadFlag('give the ring’s secret with --secret-file or DYNAMO_SECRET');
    const named = flags.ring ?? /\/rings\/([^/]+)/.exec(address)?.[1];
    const socket = socketUrl('url', address, named ?? 'any');
    const base = socket.replace(/^ws/, 'http').replace(/\/rings\/[^/]+\/socket.*$/, '');
    if (named) return new RingClient(`${base}/rings/${named}`, secret, flags, signal);
    const { status, json } = await sendAgainIfReset('GET', `${base}/health`, { signal });
    if (!json?.ring && status >= 300 && status !== 404) {
      const message = json?.error ?? foreignStatus(base, status);
      throw TRANSIENT.includes(status) ? new Mistake(message) : new NotANode(message);
    }
    if (!json?.ring) throw new NotANode(`${base} is not a node of a ring`);
    return new RingClient(`${base}/rings/${json.ring}`, secret, flags, signal);
  }

  /** What an observer needs to connect to the same node. */
  get socket(): { address: string; secret: string } {
    return { address: `${this.#url.replace(/^http/, 'ws')}/socket`, secret: this.#secret };
  }

  /** Returns the response to the request, or the failure of the request for a nonce. */
  async #sendAuthenticated(method: string, path: string, body?: string): ReturnType<typeof send> {
    const signal = this.#signal;
    const sendWith = (token: string) => {
      const headers = { Authorization: `Bearer ${token}` };
      return sendAgainIfReset(method, this.#url + path, { headers, body, signal });
    };
    if (this.#sendsSecret) return sendWith(this.#secret);
    if (this.#token) {
      const response = await sendWith(this.#token);
      // After a restart, the node has a new nonce.
      if (response.status !== 401) return response;
    }
    const { status, json } = await sendAgainIfReset('GET', `${this.#url}/nonce`, { signal });
    const nonce = status === 200 && nonceIn(json);
    if (!nonce) {
      if (!offersNoNonce(status)) return { status, json };
      const error = noNonceError(json?.error ?? `status ${status}`, '--send-secret');
      throw new ErrorResponse(`${this.#url}: ${error}`, status);
    }
    this.#token = tokenFor(this.#secret, nonce);
    return sendWith(this.#token);
  }

  /** Sends an idempotent request to a path below the ring's URL, and retries transient failures. */
  async request<T>(method: string, path: string, body?: string, pauses = RETRY_MS): Promise<T> {
    for (let attempt = 0; ; attempt++) {
      const { status, json } = await this.#sendAuthenticated(method, path, body);
      if (status < 300 && json) return json as T;
      if (status === 413) {
        const size = `${Buffer.byteLength(body ?? '')} bytes`;
        const advice = 'raise the proxy’s limit (nginx: client_max_body_size 4m)';
        throw new BodyRefused(json?.error ?? `a proxy refused a request of ${size}; ${advice}`);
      }
      const pause = pauses[attempt];
      if (!TRANSIENT.includes(status) || pause === undefined) {
        const message = json?.error ?? foreignStatus(this.#url, status);
        throw new ErrorResponse(message, status, json);
      }
      await sleep(pause);
    }
  }
}

/** Describes a response that no node would give. */
function foreignStatus(url: string, status: number): string {
  const advice = status >= 500 ? '; if that is a proxy, check the node behind it' : '';
  return `${url} returned status ${status} without JSON${advice}`;
}

/** Repeats an idempotent request whose connection was reset. */
async function sendAgainIfReset(...request: Parameters<typeof send>): ReturnType<typeof send> {
  for (const pause of RESET_RETRY_MS) {
    try {
      return await send(...request);
    } catch (error) {
      if (!(error instanceof ConnectionReset)) throw error;
    }
    await sleep(pause);
  }
  return send(...request);
}

/** Uses `node:http`, because `fetch` refuses some ports on which a node may listen. */
async function send(
  method: string,
  url: string,
  {
    headers,
    body,
    signal,
  }: { headers?: Record<string, string>; body?: string; signal?: AbortSignal },
): Promise<{ status: number; json?: { error?: string; ring?: string } }> {
  let status = 0;
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const start = url.startsWith('https:') ? httpsRequest : httpRequest;
      const request = start(url, { method, headers, signal, timeout: TIMEOUT_MS }, resolve);
      request.on('timeout', () => request.destroy(new Error('the request timed out')));
      request.on('error', reject).end(body);
    });
    status = response.statusCode ?? 0;
    return { status, json: JSON.parse(await readText(response)) };
  } catch (error) {
    if (error instanceof SyntaxError) return { status };
    const { message, code } = error as NodeJS.ErrnoException;
    const text = `cannot reach ${new URL(url).origin}: ${message || code}`;
    if (code !== 'EPIPE' && code !== 'ECONNRESET') throw new Mistake(text);
    // A proxy that refuses a body may close the connection before its 413 can be read.
    throw body === undefined ? new ConnectionReset(text) : new BodyRefused(text);
  }
}
