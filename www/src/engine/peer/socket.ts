/** Dials WebSockets for the link layer of a page or a worker. */

import { Socket } from '../../../pkg/dynamo_peer.js';
import type { Link, Wire } from '../../../shared/links/link';
import type { Connect } from '../../../shared/links/links';

const CONNECT_MS = 10_000;

export const dial: Connect = (target, failed, links) => {
  let socket: Socket | null = null;
  let link: Link | null = null;
  const release = () => {
    clearTimeout(timer);
    socket?.close();
    socket?.free();
    socket = null;
  };
  const giveUp = () => {
    release();
    failed();
  };
  const timer = setTimeout(giveUp, CONNECT_MS);
  const wire: Wire = {
    send: (bytes) => void socket?.send(bytes),
    close: release,
    queued: () => socket?.buffered() ?? 0,
  };
  const poll = () => {
    if (!link && socket?.state() === WebSocket.OPEN) {
      clearTimeout(timer);
      link = links.add(wire, target);
    }
    for (const message of socket?.take() ?? []) if (link) links.message(link, message);
    if (socket?.state() !== WebSocket.CLOSED) return;
    if (!link) return giveUp();
    const code = socket.closeCode();
    release();
    links.closed(link, code);
  };
  try {
    // The socket cannot be freed from within its own callback.
    socket = Socket.open(target.address, new Uint8Array(), () => queueMicrotask(poll));
  } catch (error) {
    links.turnedAway(target, error instanceof Error ? error.message : String(error));
    queueMicrotask(giveUp);
  }
};
