/** The observer's end of the protocol. It links to nodes as a node does, but is not a member. */

import type { Timers } from '../host/clock.ts';
import { observerHello, readWelcome } from '../links/envelope.ts';
import { type Connect, Links, NO_NODE } from '../links/links.ts';
import type { PeerClass } from '../peer.ts';
import { Calls } from './calls.ts';
import type { Commands, Report } from './protocol.ts';

export interface ObserverOptions {
  secret: string;
  /** The wasm module's class, which computes the proofs of the secret. */
  Peer: Pick<PeerClass, 'dialHandshake'>;
  connect: Connect;
  /** There is a new link to this node. */
  onLink(node: number): void;
  /** The node at this address has refused the observer. */
  onRefusal(address: string, reason: string): void;
}

export interface CallOptions {
  /** The linked node that forwards the command. By default, the node itself. */
  gateway?: number;
  timeoutMs?: number;
  clock?: Timers;
}

const TIMEOUT_MS = 10_000;

/** Returns an address, and the reported addresses of the other nodes of its deployment. */
export function addressesBeside(address: string, reports: readonly (Report | null)[]): string[] {
  const paths = new Set(reports.flatMap((report) => report?.siblingPaths ?? []));
  const siblings = [...paths].map((path) => new URL(path, address));
  const sameOrigin = siblings.filter(({ origin }) => origin === new URL(address).origin);
  return [address, ...sameOrigin.map(({ href }) => href)];
}

export class Observer {
  readonly links: Links;
  readonly id = crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;
  readonly #calls = new Calls();

  constructor({ secret, Peer, connect, onLink, onRefusal }: ObserverOptions) {
    this.links = new Links(
      {
        ...NO_NODE,
        isReady: () => true,
        hello: () => observerHello(this.id),
        dialHandshake: (hello, dialled) => Peer.dialHandshake(secret, hello, dialled),
        greet: readWelcome,
        envelope: (bytes) => this.#calls.onResult(bytes),
        linked: onLink,
        alien: (address, reason) => onRefusal(address, reason),
      },
      connect,
    );
  }

  /** Sends a command to a node. Rejects with the node's error, or with `NoResponse`. */
  call<K extends keyof Commands>(
    node: number,
    type: K,
    args: Commands[K]['in'],
    { gateway = node, timeoutMs = TIMEOUT_MS, clock }: CallOptions = {},
  ): Promise<Commands[K]['out']> {
    const send = (bytes: Uint8Array) => this.links.sendEnvelope(gateway, bytes, false);
    return this.#calls.call(type, args, { to: node, from: 0, observer: 0, send, timeoutMs, clock });
  }

  close(): void {
    this.links.close();
    this.#calls.abort();
  }
}
