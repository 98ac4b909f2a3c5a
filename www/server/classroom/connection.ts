/** Connects a WebSocket of any runtime to a room or to its ring. */

import { guarded } from '../../shared/guard.ts';
import { ROOM_CLOSE } from '../../shared/room-texts.ts';
import type { OpenRoom, Place } from './rooms.ts';

export interface Socket {
  /** Does nothing unless the socket is open. */
  send(data: Uint8Array | string): void;
  close(code: number, reason: string): void;
  /**
   * The number of bytes that wait to be sent; 0 if the runtime does not report it. On workerd,
   * what a stalled device does not read therefore stays in memory until its socket closes.
   */
  queued(): number;
}

/** The handlers that an adapter calls. They never throw. */
export interface Connection {
  message(data: Uint8Array | string): void;
  closed(): void;
}

export function connect(socket: Socket, open: OpenRoom, place: Place): Connection {
  const { message, closed } = place.isRing ? toRing(socket, open, place) : toRoom(socket, open);
  return { message: guarded(socket, message), closed: guarded(socket, closed) };
}

function toRoom({ send, close, queued }: Socket, { room }: OpenRoom): Connection {
  const guest = room.enter({ say: send, close, queued });
  const closed = () => room.left(guest);
  return {
    message: (data) => {
      if (typeof data === 'string') return room.heard(guest, data);
      close(ROOM_CLOSE.wrong, 'expected a text message');
      closed();
    },
    closed,
  };
}

function toRing(socket: Socket, { ring }: OpenRoom, { pass }: Place): Connection {
  const link = ring.add(socket, pass);
  return { message: (data) => ring.message(link, data), closed: () => ring.closed(link) };
}
