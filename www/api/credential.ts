/** What a client sends to one node as its bearer token. */

import { sendsSecretTo, tokenFor } from '../shared/http-token.js';

/** Each address has its own, because whoever receives a token can use it at its node. */
export class Credential {
  readonly #secret: string;
  readonly isSecret: boolean;
  #token: string | undefined;
  /** The first request for the nonce that is still in progress. It never rejects. */
  #fetching: Promise<unknown> | undefined;

  constructor(url: string, secret: string, sendSecret: boolean) {
    this.#secret = secret;
    this.isSecret = sendsSecretTo(url, sendSecret);
    if (this.isSecret) this.#token = secret;
  }

  /** Returns the token, and calls `fetchNonce` if there is none. Concurrent calls share a nonce. */
  async token(fetchNonce: () => Promise<string>, signal: AbortSignal): Promise<string> {
    if (!this.#token && this.#fetching) await untilAborted(this.#fetching, signal);
    if (this.#token) return this.#token;
    // If the shared request has failed, perhaps by its own caller's signal, each call sends its own.
    const stored = fetchNonce().then((nonce) => {
      this.#token = tokenFor(this.#secret, nonce);
      return this.#token;
    });
    const release = (): void => {
      this.#fetching = undefined;
    };
    this.#fetching ??= stored.then(release, release);
    return stored;
  }

  /** Drops a token that the node has refused, unless another call has replaced it already. */
  discard(token: string): void {
    if (this.#token === token) this.#token = undefined;
  }
}

/** Waits for the promise, or rejects as soon as the signal is aborted. */
function untilAborted(promise: Promise<unknown>, signal: AbortSignal): Promise<unknown> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    signal.addEventListener('abort', () => reject(signal.reason));
    promise.then(resolve);
  });
}
