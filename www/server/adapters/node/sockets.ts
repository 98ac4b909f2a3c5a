/** WebSockets under Node, as links use them: those that come in and those that are dialled. */

import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocket, WebSocketServer } from 'ws';
import { guarded } from '../../../shared/guard.ts';
import type { PeerHost } from '../../../shared/host/peerhost.ts';
import { type Link, PACKET_BYTES_MAX, type Wire } from '../../../shared/links/link.ts';
import type { Connect, Links } from '../../../shared/links/links.ts';
import { Buckets } from '../../../shared/rate.ts';
import { isAllowed } from '../../http/origins.ts';

const DIAL_MS = 5_000;
/** A socket that does not answer a ping until the next one is given up. */
const PING_MS = 15_000;
/** New sockets from one address. */
const RATE = { perSecond: 20, burst: 60 };
const OPTIONS = { maxPayload: PACKET_BYTES_MAX, perMessageDeflate: false };

export interface Sockets {
  server: Server;
  ring: string;
  /** Resolves when the node has started. Sockets that arrive earlier wait for it. */
  host: Promise<PeerHost>;
  origins: readonly string[];
}

/** Takes the sockets that ask for the ring's place. */
export function acceptSockets({ server, ring, host, origins }: Sockets): void {
  const sockets = new WebSocketServer({ noServer: true, ...OPTIONS });
  const buckets = new Buckets(RATE);
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    socket.on('error', () => socket.destroy());
    const [pathname] = (request.url ?? '').split('?');
    if (pathname !== `/rings/${ring}/socket`) return refuse(socket, '404 Not Found');
    if (!isAllowed(request.headers.origin ?? null, origins)) return refuse(socket, '403 Forbidden');
    if (buckets.take(request.socket.remoteAddress ?? '') > 0) {
      return refuse(socket, '429 Too Many Requests', 'Retry-After: 1\r\n');
    }
    void host.then(({ links }) =>
      sockets.handleUpgrade(request, socket, head, (opened) =>
        attach(opened, links, links.add(wireOf(opened))),
      ),
    );
  });
}

/** Dials for the links of a host. */
export const dial: Connect = (target, failed, links) => {
  let socket: WebSocket;
  try {
    socket = new WebSocket(target.address, { ...OPTIONS, handshakeTimeout: DIAL_MS });
  } catch {
    // An address that is none: it came from another node.
    setImmediate(failed);
    return;
  }
  const early = (error: NodeJS.ErrnoException) => {
    const reason = configurationError(error);
    if (reason) links.turnedAway(target, reason);
    failed();
  };
  socket.once('error', early);
  socket.once('unexpected-response', (request, { statusCode }) => {
    request.destroy();
    const isElsewhere = statusCode === 404;
    links.turnedAway(
      target,
      isElsewhere ? 'there is no such ring at this address' : `it returned status ${statusCode}`,
    );
    failed();
  });
  socket.once('open', () => {
    socket.off('error', early);
    attach(socket, links, links.add(wireOf(socket), target));
  });
};

/** Explains a connection error that retrying will not fix. A node that is down is not one. */
function configurationError({ code = '', message }: NodeJS.ErrnoException): string | null {
  if (code === 'ENOTFOUND') return 'the host name does not resolve';
  if (/^EPROTO$|^ERR_SSL/.test(code)) return 'the TLS handshake failed; does this port serve TLS?';
  if (!/CERT|SIGNATURE/.test(code)) return null;
  const advice = 'to trust a private authority, set NODE_EXTRA_CA_CERTS';
  return `its TLS certificate was rejected (${message}); ${advice}`;
}

function attach(socket: WebSocket, links: Links, link: Link | null): void {
  socket.on('error', (error: Error & { code?: string }) => {
    const isLong = error.code === 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH';
    if (link && isLong) links.oversized(link);
  });
  if (!link) return;
  keepAlive(socket, PING_MS);
  const message = (data: Buffer, isBinary: boolean) =>
    links.message(link, isBinary ? data : data.toString());
  const closed = (code: number) => links.closed(link, code);
  socket.on('message', guarded(socket, message));
  socket.on('close', guarded(socket, closed));
}

/** Ends a socket from which nothing has come between one ping and the next. */
export function keepAlive(socket: WebSocket, everyMs: number): void {
  let isAnswering = true;
  const answers = () => {
    isAnswering = true;
  };
  const heart = setInterval(() => {
    if (!isAnswering) return socket.terminate();
    isAnswering = false;
    socket.ping();
  }, everyMs);
  socket.on('pong', answers);
  socket.on('message', answers);
  socket.on('close', () => clearInterval(heart));
}

export function wireOf(socket: WebSocket): Wire {
  return {
    send: (bytes) => {
      if (socket.readyState === WebSocket.OPEN) socket.send(bytes);
    },
    close: (code, reason) => socket.close(code, reason),
    queued: () => socket.bufferedAmount,
  };
}

export function refuse(socket: Duplex, status: string, headers = ''): void {
  socket.end(`HTTP/1.1 ${status}\r\n${headers}Content-Length: 0\r\nConnection: close\r\n\r\n`);
}
