/** The rooms' sockets under Node. */

import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocket, WebSocketServer } from 'ws';
import { PACKET_BYTES_MAX } from '../../../shared/links/link.ts';
import { ROOM_CLOSE } from '../../../shared/room-texts.ts';
import { type AccessOptions, clientAddress, isSameSite } from '../../classroom/access.ts';
import { connect, type Socket } from '../../classroom/connection.ts';
import { placeIn, type Rooms } from '../../classroom/rooms.ts';
import { keepAlive, refuse } from './sockets.ts';

/** A phone that fell asleep answers no ping, and is shown as gone by the next. */
const PING_MS = 10_000;
const OPTIONS = { maxPayload: PACKET_BYTES_MAX, perMessageDeflate: false };

export function acceptRooms(server: Server, rooms: Rooms, access: AccessOptions): void {
  const sockets = new WebSocketServer({ noServer: true, ...OPTIONS });
  async function upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    const place = placeIn(request.url ?? '');
    if (!place) return refuse(socket, '404 Not Found');
    const caller = {
      address: request.socket.remoteAddress ?? '',
      header: (name: string) => request.headers[name]?.toString() ?? null,
    };
    if (!isSameSite(caller, access)) return refuse(socket, '403 Forbidden');
    const found = await rooms.find(place, clientAddress(caller));
    if (found === 'too many wrong codes') {
      return refuse(socket, '429 Too Many Requests', 'Retry-After: 3\r\n');
    }
    sockets.handleUpgrade(request, socket, head, (opened) => {
      opened.on('error', () => {});
      if (found === 'no such room') return opened.close(ROOM_CLOSE.nowhere, found);
      keepAlive(opened, PING_MS);
      const { message, closed } = connect(socketOf(opened), found, place);
      opened.on('message', (data: Buffer, isBinary) => message(isBinary ? data : data.toString()));
      opened.on('close', closed);
    });
  }
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    socket.on('error', () => socket.destroy());
    upgrade(request, socket, head).catch((error: unknown) => {
      console.error(error);
      socket.destroy();
    });
  });
}

const socketOf = (socket: WebSocket): Socket => ({
  send: (data) => {
    if (socket.readyState === WebSocket.OPEN) socket.send(data);
  },
  close: (code, reason) => socket.close(code, reason),
  queued: () => socket.bufferedAmount,
});
