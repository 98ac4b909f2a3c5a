/**
 * The first messages of a link, in which its two ends name themselves. On a channel these are plain
 * hellos, because only pages of this origin can open it, and its name derives from the secret. On a
 * socket, the hellos travel in a handshake (`src/wire/handshake.rs`).
 */

import type { Handshake } from '../peer.ts';
import { isObserverHello, readObserverHello, welcome } from './envelope.ts';
import { answerOf } from './life.ts';
import type { Link, Party, Wire } from './link.ts';
import { throwIfRejection } from './rejection.ts';

/** What a node or an observer provides for its greetings. */
export interface Greeter {
  /** Whether there is a node at all: after a failure there is none for a while. */
  isReady(): boolean;
  node(): number;
  hello(): Uint8Array;
  /** Returns the node that a hello names. Throws the reason for rejecting it. */
  greet(hello: Uint8Array): number;
  /** Begins a handshake as the caller. `dialled` is the expected node's name, or empty. */
  dialHandshake(hello: Uint8Array, dialled: string): Handshake;
  listenHandshake(): Handshake;
}

/** Thrown for a node's hello while this end has no running node. */
export class NotReady extends Error {}

/** The name of what `greet` throws when the other side says that it is this very node. */
const ONESELF = 'Oneself';

/** Passes a message to a handshake, and sends its reply. Returns the other end's hello once it is proved. */
export function advance(
  handshake: Handshake,
  wire: Wire,
  message: Uint8Array,
): Uint8Array | undefined {
  const reply = handshake.receive(message);
  if (reply) wire.send(reply);
  return handshake.provedHello();
}

export class Greetings {
  readonly #greeter: Greeter;
  readonly #checkObserver: (id: number) => void;

  /** `checkObserver` throws if there is no room for that observer. */
  constructor(greeter: Greeter, checkObserver: (id: number) => void) {
    this.#greeter = greeter;
    this.#checkObserver = checkObserver;
  }

  /** Sends the first message of a link that this end has dialled. */
  begin(link: Link, dialled: string): void {
    const hello = this.#greeter.hello();
    if (link.wire.isChannel) {
      link.wire.send(hello);
      link.wire.send(answerOf(link.own));
    } else {
      link.handshake = this.#greeter.dialHandshake(hello, dialled);
      link.wire.send(link.handshake.opening());
    }
  }

  /** Takes a message. Returns the other end once it may send data, and throws to reject it. */
  receive(link: Link, message: Uint8Array): Party | null {
    if (link.target) throwIfRejection(message);
    if (link.wire.isChannel) return this.onHello(link, message);
    link.handshake ??= this.#greeter.listenHandshake();
    const hello = advance(link.handshake, link.wire, message);
    return hello ? this.onHello(link, hello) : this.#finish(link);
  }

  /** Like `receive`, for the hello of an end that has proved itself. */
  onHello(link: Link, hello: Uint8Array): Party | null {
    const { wire, target, handshake } = link;
    link.party = this.#identify(link, hello);
    // A hello may depend on the one that it responds to, so it is made only now.
    const own = target ? undefined : this.#helloFor(link.party);
    const reply = handshake ? handshake.acceptHello(own) : own;
    if (reply) {
      wire.send(reply);
      wire.send(answerOf(link.own));
    }
    return this.#finish(link);
  }

  #identify(link: Link, hello: Uint8Array): Party {
    if (!link.target && isObserverHello(hello)) {
      const id = readObserverHello(hello);
      this.#checkObserver(id);
      return { kind: 'observer', id };
    }
    if (!this.#greeter.isReady()) throw new NotReady('try again later');
    try {
      return { kind: 'node', id: this.#greeter.greet(hello) };
    } catch (error) {
      if ((error as Error).name !== ONESELF) throw error;
      return { kind: 'node', id: this.#greeter.node() };
    }
  }

  #helloFor({ kind }: Party): Uint8Array {
    return kind === 'observer' ? welcome(this.#greeter.node()) : this.#greeter.hello();
  }

  #finish(link: Link): Party | null {
    if (link.handshake && !link.handshake.isComplete()) return null;
    link.endHandshake();
    return link.party;
  }
}
