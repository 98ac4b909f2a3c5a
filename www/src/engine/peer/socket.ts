/** Dials WebSockets for the link layer of a page or a worker. */

import { Socket } from '../../../pkg/dynamo_peer.js';
import type { Link, Wire } from '../../../shared/links/link';
import type { Connect } from '../../../shared/links/links';
import { SocketGate } from '../socket-gate';

const CONNECT_MS = 10_000;
/** The close code of a connection that was lost without a close frame. */
const ABNORMAL = 1006;

const gate = new SocketGate();

const openWithin =
  (silenceMs?: number): Connect =>
  (target, failed, links) => {
    let socket: Socket | null = null;
    let link: Link | null = null;
    const release = () => {
      clearTimeout(timer);
      socket?.close();
      socket?.free();
      socket = null;
    };
    const giveUp = () => lose(ABNORMAL);
    const lose = (code: number) => {
      release();
      if (link) links.closed(link, code);
      else failed();
    };
    let timer = setTimeout(giveUp, CONNECT_MS);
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
      if (link && socket && silenceMs) {
        clearTimeout(timer);
        timer = setTimeout(giveUp, silenceMs);
      }
      for (const message of socket?.take() ?? []) if (link) links.message(link, message);
      if (socket?.state() === WebSocket.CLOSED) lose(socket.closeCode());
    };
    try {
      // The socket cannot be freed from within its own callback.
      socket = Socket.open(target.address, () => queueMicrotask(poll));
    } catch (error) {
      links.turnedAway(target, error instanceof Error ? error.message : String(error));
      queueMicrotask(giveUp);
    }
  };

/** With `silenceMs`, a socket on which nothing arrives for that long counts as lost. */
export const dialWithin =
  (silenceMs?: number): Connect =>
  (target, failed, links) => {
    const onFailed = () => {
      gate.onFailed(target.address);
      failed();
    };
    gate.pass(target.address, () => openWithin(silenceMs)(target, onFailed, links), failed);
  };

export const dial: Connect = dialWithin();
