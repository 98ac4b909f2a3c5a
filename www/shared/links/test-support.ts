/** The other end of a socket, for tests: a real handshake around any hello. */

import { readFileSync } from 'node:fs';
import { initSync, Peer } from '../../pkg/dynamo_peer.js';

initSync({ module: readFileSync(new URL('../../pkg/dynamo_peer_bg.wasm', import.meta.url)) });

export { Peer };

const REJECTION = 2;

export interface RemoteOptions {
  secret: string;
  hello: Uint8Array;
  /** The name with which this end listens. Without it, this end is the caller. */
  server?: string;
  /** What the tested end has sent. The messages of the handshake are taken out. */
  sent: Uint8Array[];
  deliver(message: Uint8Array): void;
}

export class RemoteEnd {
  /** The hello of the tested end, once that has proved itself. */
  heard: Uint8Array | undefined;
  readonly #options: RemoteOptions;
  readonly #handshake: ReturnType<typeof Peer.dialHandshake>;

  constructor(options: RemoteOptions) {
    const { secret, hello, server, deliver } = options;
    this.#options = options;
    this.#handshake = server
      ? Peer.listenHandshake(secret, server)
      : Peer.dialHandshake(secret, hello, '');
    if (!server) deliver(this.#handshake.opening());
  }

  /** Responds to up to `limit` messages, until the handshake is complete, rejected or waiting. */
  respond(limit = Infinity): this {
    const { sent, hello, deliver } = this.#options;
    for (let i = 0; i < limit && !this.#handshake.isComplete(); i++) {
      const [message] = sent;
      if (!message || message[0] === REJECTION) break;
      sent.shift();
      const reply = this.#handshake.receive(message);
      if (reply) deliver(reply);
      const proved = this.#handshake.provedHello();
      if (!proved) continue;
      this.heard = proved;
      deliver(this.#handshake.acceptHello(hello));
    }
    return this;
  }
}
