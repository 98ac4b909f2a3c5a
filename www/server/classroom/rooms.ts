/** All rooms of one host: their codes, and who may look for one. */

import { answered, json, Refusal, readBody, wrongMethod } from '../http/answer.ts';
import { Buckets } from '../http/rate.ts';
import { Room, random } from './room.ts';
import { type PacketReader, RoomRing } from './room-ring.ts';

const ROOMS_MAX = 32;
const CODE = /^\d{6}$/;
const KEY = /^[0-9a-f]{16}$/;
/** Wrong codes from one address. A right one never waits: a school may have one address. */
const WRONG = { perSecond: 20 / 60, burst: 20 };
const BODY_BYTES_MAX = 1024;

export interface OpenRoom {
  room: Room;
  ring: RoomRing;
}

export interface Ticket {
  code: string;
  key: string;
}

export class Rooms {
  readonly #rooms = new Map<string, OpenRoom>();
  readonly #wrong = new Buckets(WRONG);
  readonly #reader: PacketReader;

  constructor(reader: PacketReader) {
    this.#reader = reader;
  }

  /** A new room; with the ticket of one that this host has forgotten, that one again. */
  open(ticket: Ticket = { code: this.#freeCode(), key: random() }): Ticket {
    const { code, key } = ticket;
    const known = this.#rooms.get(code);
    if (known?.room.isKey(key)) return ticket;
    if (known) throw new Refusal(409, `code: found ${code}, which is another room’s`);
    if (this.#rooms.size >= ROOMS_MAX) {
      throw new Refusal(503, `rooms: found ${ROOMS_MAX}, which is all that this host has`);
    }
    const room = new Room({
      code,
      key,
      ended: () => {
        this.#rooms.delete(code);
        ring.end();
      },
      sentOut: (seat) => ring.sendOut(seat),
      founded: (founded) => ring.found(founded),
    });
    const ring = new RoomRing(this.#reader, room);
    this.#rooms.set(code, { room, ring });
    return ticket;
  }

  /** The room of this code; or why there is none for this address. */
  find(code: string, address: string): OpenRoom | 'no such room' | 'too many wrong codes' {
    const found = this.#rooms.get(code);
    if (found) return found;
    return this.#wrong.take(address) > 0 ? 'too many wrong codes' : 'no such room';
  }

  end(): void {
    for (const { room } of [...this.#rooms.values()]) room.end();
  }

  #freeCode(): string {
    for (;;) {
      const [number = 0] = crypto.getRandomValues(new Uint32Array(1));
      const code = String(number % 1_000_000).padStart(6, '0');
      if (!this.#rooms.has(code)) return code;
    }
  }
}

/** `/rooms/CODE` is where wall and seats talk, `/rooms/CODE/ring` where nodes do. */
export function placeIn(pathname: string): { code: string; isRing: boolean } | null {
  const [, code, ring] = /^\/rooms\/(\d{6})(\/ring)?$/.exec(pathname) ?? [];
  return code ? { code, isRing: ring !== undefined } : null;
}

export interface RoomsParts {
  rooms: Rooms;
  /** Throws a refusal when this one may open no room. */
  checkWall(request: Request, address: string): void;
  /** Where devices find this host, when it knows. */
  at(): readonly string[];
}

/** `POST /rooms`; all else that begins so wants a socket. */
export function roomsFace({ rooms, checkWall, at }: RoomsParts) {
  return (request: Request, address = ''): Promise<Response> =>
    answered(request, async () => {
      const { pathname } = new URL(request.url);
      if (placeIn(pathname)) {
        throw new Refusal(426, 'Upgrade: found nothing, allowed websocket', {
          Upgrade: 'websocket',
        });
      }
      if (pathname !== '/rooms') {
        throw new Refusal(404, `path: found ${pathname}, allowed /rooms and /rooms/CODE`);
      }
      if (request.method !== 'POST') throw wrongMethod(request.method, 'POST');
      checkWall(request, address);
      const ticket = rooms.open(ticketIn(await readBody(request, BODY_BYTES_MAX, 'send a ticket')));
      return json({ ...ticket, at: at() }, 201);
    });
}

/** Nothing in the body asks for a new room. */
function ticketIn(body: Uint8Array): Ticket | undefined {
  if (body.length === 0) return undefined;
  let ticket: Partial<Ticket> | null = null;
  try {
    ticket = JSON.parse(new TextDecoder().decode(body));
  } catch {
    // Told below.
  }
  const { code = '', key = '' } = ticket ?? {};
  if (CODE.test(code) && KEY.test(key)) return { code, key };
  throw new Refusal(400, 'body: allowed nothing, or the code and the key of a room that was here');
}
