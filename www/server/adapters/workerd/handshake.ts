/** Lets tabs and external nodes prove that they know the secret, without starting the node. */

import { guarded } from '../../../shared/guard.ts';
import { advance } from '../../../shared/links/greeting.ts';
import { CLOSE, GREETING_MS, PACKET_BYTES_MAX } from '../../../shared/links/link.ts';
import { encodeRejection } from '../../../shared/links/rejection.ts';
import type { Handshake, PeerClass } from '../../../shared/peer.ts';
import { isTrap } from '../../../shared/trap.ts';
import { ownModule } from './peer-module.ts';
import type { Socket } from './sockets.ts';

/** A further socket replaces the oldest, so that silent sockets cannot lock clients out. */
const PENDING_MAX = 128;

interface Pending {
  timer: ReturnType<typeof setTimeout>;
  /** Present once a message has arrived. */
  handshake?: Handshake;
}

export interface HandshakeOptions {
  secret: string;
  /** The node's name. */
  name: string;
  /** Takes over the socket and its handshake, in which the node's hello is due. */
  onProved(socket: Socket, handshake: Handshake): void;
  onRefused(): void;
}

export class Handshakes {
  readonly #options: HandshakeOptions;
  readonly #pending = new Map<Socket, Pending>();
  /** It outlasts the node's own instance, so that a handshake survives when the node falls asleep. */
  #module: PeerClass | null = null;

  constructor(options: HandshakeOptions) {
    this.#options = options;
  }

  add(socket: Socket): void {
    const [oldest] = this.#pending.size < PENDING_MAX ? [] : this.#pending.keys();
    if (oldest) this.#refuse(oldest, CLOSE.later, 'try again later');
    const expire = () => this.#refuse(socket, CLOSE.noGreeting, 'no handshake received');
    this.#pending.set(socket, { timer: setTimeout(expire, GREETING_MS) });
    socket.listen(
      guarded(socket.wire, (message: Uint8Array | string | null) => this.#receive(socket, message)),
    );
  }

  #receive(socket: Socket, message: Uint8Array | string | null): void {
    const pending = this.#pending.get(socket);
    if (!pending) return;
    if (message === null) this.#take(socket)?.free();
    else if (typeof message === 'string') {
      this.#refuse(socket, CLOSE.notBytes, 'expected a binary message');
    } else if (message.length > PACKET_BYTES_MAX) {
      this.#refuse(socket, CLOSE.tooLong, 'the packet is too long');
    } else if (this.#isProved(socket, pending, message)) {
      const handshake = this.#take(socket);
      if (handshake) this.#options.onProved(socket, handshake);
    }
  }

  #isProved(socket: Socket, pending: Pending, message: Uint8Array): boolean {
    const { secret, name } = this.#options;
    try {
      this.#module ??= ownModule();
      pending.handshake ??= this.#module.listenHandshake(secret, name);
      return advance(pending.handshake, socket.wire, message) !== undefined;
    } catch (error) {
      if (isTrap(error)) {
        this.#module = null;
        throw error;
      }
      socket.wire.send(encodeRejection(error as Error));
      this.#refuse(socket, CLOSE.refused, (error as Error).message);
      return false;
    }
  }

  #refuse(socket: Socket, code: number, reason: string): void {
    this.#take(socket)?.free();
    this.#options.onRefused();
    socket.wire.close(code, reason);
  }

  /** Removes a pending socket, and returns its handshake. */
  #take(socket: Socket): Handshake | undefined {
    const pending = this.#pending.get(socket);
    this.#pending.delete(socket);
    clearTimeout(pending?.timer ?? null);
    return pending?.handshake;
  }
}
