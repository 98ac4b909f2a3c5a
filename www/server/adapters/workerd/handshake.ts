/** Authenticates the sockets of tabs and external nodes, without starting the node. */

import { guarded } from '../../../shared/guard.ts';
import { checkObserverHello, isObserverHello } from '../../../shared/links/envelope.ts';
import { CLOSE, PACKET_BYTES_MAX } from '../../../shared/links/link.ts';
import { encodeRejection } from '../../../shared/links/rejection.ts';
import type { Peer } from '../../../shared/peer.ts';
import { isTrap } from '../../../shared/trap.ts';
import { type Env, secret } from './env.ts';
import { ownModule } from './peer-module.ts';
import type { Socket } from './sockets.ts';

const HELLO_MS = 5_000;
/** A further socket replaces the oldest, so that silent sockets cannot lock clients out. */
const PENDING_MAX = 128;

export class Handshakes {
  readonly #env: Env;
  /** The sockets that have sent nothing yet, with their timers. */
  readonly #pending = new Map<Socket, ReturnType<typeof setTimeout>>();
  readonly #onRefused: () => void;
  /** A node without a journal that never runs. It only checks hellos. */
  #checker: Peer | null = null;

  constructor(env: Env, onRefused: () => void) {
    this.#env = env;
    this.#onRefused = onRefused;
  }

  /** Calls `onHello` when the first message arrives, and leaves that message in the socket. */
  expect(socket: Socket, onHello: (hello: Uint8Array | string) => void): void {
    const [oldest] = this.#pending.size < PENDING_MAX ? [] : this.#pending.keys();
    if (oldest) this.#refuse(oldest, CLOSE.later, 'try again later');
    const expire = () => this.#refuse(socket, CLOSE.noGreeting, 'no handshake received');
    this.#pending.set(socket, setTimeout(expire, HELLO_MS));
    socket.peek(
      guarded(socket.wire, (hello: Uint8Array | string | null) => {
        if (this.#forget(socket) && hello !== null) onHello(hello);
      }),
    );
  }

  /** Returns whether the hello has the ring's secret. If not, rejects it as a running node does. */
  authenticate(socket: Socket, hello: Uint8Array | string): boolean {
    if (typeof hello === 'string') {
      this.#refuse(socket, CLOSE.notBytes, 'expected a binary message');
    } else if (hello.length > PACKET_BYTES_MAX) {
      this.#refuse(socket, CLOSE.tooLong, 'the packet is too long');
    } else {
      const error = this.#rejectionOf(hello);
      if (error === null) return true;
      socket.wire.send(encodeRejection(error));
      this.#refuse(socket, CLOSE.refused, error.message);
    }
    return false;
  }

  #rejectionOf(hello: Uint8Array): Error | null {
    const options = { ring: this.#env.RING, secret: secret(this.#env), name: 'checker' };
    try {
      if (isObserverHello(hello)) checkObserverHello(hello, options.secret);
      else {
        this.#checker ??= new (ownModule())(JSON.stringify(options), new Uint8Array());
        this.#checker.greet(hello);
      }
      return null;
    } catch (error) {
      if (isTrap(error)) {
        this.#checker = null;
        throw error;
      }
      // `greet` checks the name and the settings after the secret. Only the real node can judge
      // them, because its settings may come from its journal.
      const { name } = error as Error;
      return name === 'Oneself' || name === 'OtherSettings' ? null : (error as Error);
    }
  }

  #refuse(socket: Socket, code: number, reason: string): void {
    this.#forget(socket);
    this.#onRefused();
    socket.wire.close(code, reason);
  }

  /** Returns whether the socket was pending. */
  #forget(socket: Socket): boolean {
    clearTimeout(this.#pending.get(socket) ?? null);
    return this.#pending.delete(socket);
  }
}
