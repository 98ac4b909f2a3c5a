/** The observer's end of the protocol. It links to nodes as a node does, but is not a member. */

import { decodeEnvelope, encodeEnvelope, observerHello, readWelcome } from '../links/envelope.ts';
import { PACKET_BYTES_MAX } from '../links/link.ts';
import { type Connect, Links, NO_NODE } from '../links/links.ts';
import { type Commands, decodeBody, encodeBody, type Report, type Result } from './protocol.ts';

export interface ObserverOptions {
  secret: string;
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
}

/** A command got no result in time. It may still have taken effect. */
export class NoResponse extends Error {}

const TIMEOUT_MS = 10_000;
const PENDING_MAX = 1_024;

/** Returns an address, and the reported addresses of the other nodes of its deployment. */
export function addressesBeside(address: string, reports: readonly (Report | null)[]): string[] {
  const paths = new Set(reports.flatMap((report) => report?.siblingPaths ?? []));
  const siblings = [...paths].map((path) => new URL(path, address));
  const sameOrigin = siblings.filter(({ origin }) => origin === new URL(address).origin);
  return [address, ...sameOrigin.map(({ href }) => href)];
}

export class Observer {
  readonly links: Links;
  readonly #id = crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;
  readonly #pending = new Map<number, (result: Result | null) => void>();
  #nextCommand = 0;

  constructor({ secret, connect, onLink, onRefusal }: ObserverOptions) {
    this.links = new Links(
      {
        ...NO_NODE,
        isReady: () => true,
        hello: () => observerHello(this.#id, secret),
        greet: readWelcome,
        envelope: (bytes) => {
          const result = decodeBody(decodeEnvelope(bytes).body);
          if (result) this.#pending.get(result.id)?.(result as Result);
        },
        linked: onLink,
        alien: onRefusal,
      },
      connect,
    );
  }

  /** Sends a command to a node. Rejects with the node's error, or with `NoResponse`. */
  call<K extends keyof Commands>(
    node: number,
    type: K,
    args: Commands[K]['in'],
    { gateway = node, timeoutMs = TIMEOUT_MS }: CallOptions = {},
  ): Promise<Commands[K]['out']> {
    return new Promise((resolve, reject) => {
      const id = this.#nextCommand++;
      const body = encodeBody({ id, type, args });
      const bytes = encodeEnvelope({ kind: 'command', to: node, from: 0, observer: 0, body });
      if (bytes.length > PACKET_BYTES_MAX) throw new Error('the request is too large');
      if (this.#pending.size >= PENDING_MAX) throw new Error('too many requests are pending');
      const settle = (result: Result | null) => {
        clearTimeout(timer);
        this.#pending.delete(id);
        if (!result) reject(new NoResponse('the node did not respond'));
        else if ('error' in result) reject(new Error(result.error));
        else resolve(result.value as Commands[K]['out']);
      };
      const timer = setTimeout(settle, timeoutMs, null);
      this.#pending.set(id, settle);
      this.links.sendEnvelope(gateway, bytes, false);
    });
  }

  close(): void {
    this.links.close();
    for (const settle of this.#pending.values()) settle(null);
  }
}
