/**
 * What a face reads of a request that came to Node's own server. A `Request` and its streams would
 * cost more time than all else that a put takes here.
 */

import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Asked } from '../../http/answer.ts';

export class NodeRequest implements Asked {
  readonly method: string;
  readonly url: string;
  readonly headers = new Headers();
  bodyUsed = false;
  readonly #incoming: IncomingMessage;
  readonly #outgoing: ServerResponse;
  readonly #ask: () => void;
  #signal: AbortSignal | null = null;

  /** Throws when a header, or the address, is none. `ask` tells the client to send its body. */
  constructor(incoming: IncomingMessage, outgoing: ServerResponse, ask: () => void) {
    const { method = 'GET', url = '/', rawHeaders } = incoming;
    for (let i = 0; i < rawHeaders.length; i += 2) {
      this.headers.append(rawHeaders[i] ?? '', rawHeaders[i + 1] ?? '');
    }
    const path = url.startsWith('/') ? url : '/';
    this.method = method;
    this.url = new URL(`http://${this.headers.get('Host') || 'localhost'}${path}`).href;
    this.#incoming = incoming;
    this.#outgoing = outgoing;
    this.#ask = ask;
  }

  get signal(): AbortSignal {
    if (this.#signal) return this.#signal;
    const gone = new AbortController();
    const end = () => this.#outgoing.writableFinished || gone.abort();
    if (this.#outgoing.closed) end();
    else this.#outgoing.once('close', end);
    this.#signal = gone.signal;
    return this.#signal;
  }

  get body(): Asked['body'] {
    return this.method === 'GET' || this.method === 'HEAD' ? null : this;
  }

  getReader() {
    this.bodyUsed = true;
    this.#ask();
    const chunks = this.#incoming.iterator({ destroyOnReturn: false });
    // What is left unread stays so: the answer goes first, and then the connection.
    return { read: () => chunks.next(), cancel: async () => this.#incoming.pause() };
  }
}
