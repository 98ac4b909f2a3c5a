/** WebSockets on workerd, as links use them. */

import { guarded } from '../../../shared/guard.ts';
import type { Target } from '../../../shared/links/dialler.ts';
import { CLOSE, type Link, type Wire } from '../../../shared/links/link.ts';
import type { Connect, Links } from '../../../shared/links/links.ts';
import type { Handshake } from '../../../shared/peer.ts';
import { type Env, nodes, objectOf, SIBLING } from './env.ts';

/** A sibling accepts a socket only after it has read its journal. */
const DIAL_MS = 10_000;

type Message = Uint8Array | string;

/** An open socket. Its messages go to a listener until it is attached to the links of a node. */
export class Socket {
  readonly wire: Wire;
  readonly #socket: WebSocket;
  #listener: ((message: Message | null) => void) | null = null;
  #attached: { links: Links; link: Link } | null = null;

  constructor(socket: WebSocket) {
    this.#socket = socket;
    this.wire = wireOf(socket);
    socket.binaryType = 'arraybuffer';
    // The hibernation API would save nothing: a running node has timers, and a sleeping one has no
    // sockets.
    socket.accept();
    socket.addEventListener('message', ({ data }) => this.#receive(bytesOf(data)));
    socket.addEventListener('close', ({ code, reason }) => {
      this.#onClosed(code);
      close(socket, code, reason);
    });
    socket.addEventListener('error', () => this.#onClosed());
  }

  get isOpen(): boolean {
    return this.#socket.readyState === WebSocket.READY_STATE_OPEN;
  }

  /** Calls `listener` with each message, and with null when the socket closes. */
  listen(listener: (message: Message | null) => void): void {
    this.#listener = listener;
  }

  /** Passes all further messages to `links`. `target` is what was dialled. */
  attach(links: Links, target?: Target): void {
    this.#connect(links, links.add(this.wire, target));
  }

  /** Like `attach`, for a caller that has proved itself in this handshake. */
  attachProved(links: Links, handshake: Handshake): void {
    this.#connect(links, links.addProved(this.wire, handshake));
  }

  #connect(links: Links, link: Link | null): void {
    if (!link) return;
    this.#attached = { links, link };
    if (!this.isOpen) links.closed(link);
  }

  #receive(message: Message): void {
    if (this.#attached) {
      const { links, link } = this.#attached;
      guarded(this.wire, () => links.message(link, message))();
    } else this.#listener?.(message);
  }

  #onClosed(code?: number): void {
    this.#listener?.(null);
    this.#attached?.links.closed(this.#attached.link, code);
  }
}

/**
 * Dials a node of this deployment through its binding, and any other at its address. `deadline`
 * returns when the ring goes to sleep.
 */
export function dial(env: Env, deadline: () => number): Connect {
  return (target, failed, links) => {
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      failed();
    }, DIAL_MS);
    const settle = (socket?: Socket): void => {
      clearTimeout(timer);
      if (isLate) socket?.wire.close(CLOSE.later, 'the connection took too long');
      else if (socket) socket.attach(links, target);
      else failed();
    };
    open(env, target, deadline()).then(
      (socket) => settle(new Socket(socket)),
      () => settle(),
    );
  };
}

async function open(env: Env, target: Target, deadline: number): Promise<WebSocket> {
  const headers = { Upgrade: 'websocket' };
  const inside = { headers: { ...headers, [SIBLING]: String(deadline) } };
  const isHere = nodes(env).includes(target.name);
  const response = isHere
    ? await objectOf(env, target.name).fetch(`http://node/rings/${env.RING}/socket`, inside)
    : await fetch(target.address.replace(/^ws/, 'http'), { headers });
  if (response.webSocket) return response.webSocket;
  await response.body?.cancel();
  throw new Error(`the WebSocket upgrade failed with status ${response.status}`);
}

export function wireOf(socket: WebSocket): Wire & { send(text: string): void } {
  return {
    send: (data: Uint8Array | string) => {
      // One that is closing throws; that it is gone is told by its close event.
      if (socket.readyState === WebSocket.READY_STATE_OPEN) socket.send(data);
    },
    close: (code, reason) => close(socket, code, reason),
    // workerd queues without a limit, and does not tell. A link's budget bounds that queue.
    queued: () => 0,
  };
}

/** Some codes are told to us and may not be said: 1005 and 1006 above all. */
export function close(socket: WebSocket, code: number, reason: string): void {
  const isLegal = code === 1000 || (code >= 1001 && code <= 1003) || (code >= 1007 && code <= 1014);
  try {
    socket.close(isLegal || code >= 3000 ? code : 1000, reason);
  } catch {
    // Closed already.
  }
}

export function bytesOf(data: ArrayBuffer | string): Uint8Array | string {
  return typeof data === 'string' ? data : new Uint8Array(data);
}
