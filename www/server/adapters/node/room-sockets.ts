/** The rooms' sockets under Node. */

import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { PACKET_BYTES_MAX } from '../../../shared/links/link.ts';
import { ROOM_CLOSE } from '../../../shared/room-texts.ts';
import { type AccessOptions, clientAddress, isSameSite } from '../../classroom/access.ts';
import type { Voice } from '../../classroom/room.ts';
import { type OpenRoom, placeIn, type Rooms } from '../../classroom/rooms.ts';
import { keepAlive, refuse, wireOf } from './sockets.ts';

/** A phone that fell asleep answers no ping, and is shown as gone by the next. */
const PING_MS = 10_000;
const OPTIONS = { maxPayload: PACKET_BYTES_MAX, perMessageDeflate: false };

export function acceptRooms(server: Server, rooms: Rooms, access: AccessOptions): void {
  const sockets = new WebSocketServer({ noServer: true, ...OPTIONS });
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    socket.on('error', () => socket.destroy());
    const [pathname = ''] = (request.url ?? '').split('?');
    const place = placeIn(pathname);
    if (!place) return refuse(socket, '404 Not Found');
    const caller = {
      address: request.socket.remoteAddress ?? '',
      header: (name: string) => request.headers[name]?.toString() ?? null,
    };
    if (!isSameSite(caller, access)) return refuse(socket, '403 Forbidden');
    const found = rooms.find(place.code, clientAddress(caller));
    if (found === 'too many wrong codes') {
      return refuse(socket, '429 Too Many Requests', 'Retry-After: 3\r\n');
    }
    sockets.handleUpgrade(request, socket, head, (opened) => {
      opened.on('error', () => {});
      if (found === 'no such room') return opened.close(ROOM_CLOSE.nowhere, found);
      keepAlive(opened, PING_MS);
      if (place.isRing) attachNode(opened, found);
      else attachGuest(opened, found);
    });
  });
}

function attachGuest(socket: WebSocket, { room }: OpenRoom): void {
  const voice: Voice = {
    say: (text) => socket.send(text),
    close: (code, why) => socket.close(code, why),
    queued: () => socket.bufferedAmount,
  };
  const guest = room.enter(voice);
  socket.on('message', (data: Buffer) => room.heard(guest, data.toString()));
  socket.on('close', () => room.left(guest));
}

function attachNode(socket: WebSocket, { ring }: OpenRoom): void {
  const link = ring.add(wireOf(socket));
  socket.on('message', (data: Buffer, isBinary: boolean) => {
    ring.message(link, isBinary ? data : data.toString());
  });
  socket.on('close', () => ring.closed(link));
}
