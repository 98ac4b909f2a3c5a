/** All rooms of one host: their codes, and who may look for one. */

import * as z from 'zod';
import { answered, json, Refusal, readBody, wrongMethod } from '../http/answer.ts';
import { Lookups, type TOO_MANY } from './lookups.ts';
import { Room } from './room.ts';
import { type PacketReader, RoomRing } from './room-ring.ts';
import { presenterPass, random } from './tokens.ts';

const ROOMS_MAX = 32;
const TICKET = z.object({
  code: z.string().regex(/^\d{6}$/),
  key: z.string().regex(/^[0-9a-f]{16}$/),
});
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
  readonly #lookups = new Lookups((code) => this.#rooms.get(code));
  readonly #reader: PacketReader;

  constructor(reader: PacketReader) {
    this.#reader = reader;
  }

  /** A new room; with the ticket of one that this host has forgotten, that one again. */
  open(earlier?: Ticket): Ticket {
    const ticket = earlier ?? { code: this.#freeCode(), key: random() };
    const { code, key } = ticket;
    const known = this.#rooms.get(code);
    if (known?.room.isKey(key)) return ticket;
    if (known) throw new Refusal(409, `Another class already uses the code ${code}.`);
    if (this.#rooms.size >= ROOMS_MAX) {
      throw new Refusal(503, `This server already hosts ${ROOMS_MAX} classes, which is its limit.`);
    }
    const room = new Room({
      code,
      key,
      isReopened: earlier !== undefined,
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

  /** Returns the room, or the reason for none. A valid pass skips the limit on wrong codes. */
  async find(
    { code, pass }: Pick<Place, 'code' | 'pass'>,
    address: string,
  ): Promise<OpenRoom | 'no such room' | typeof TOO_MANY> {
    const open = this.#rooms.get(code);
    if (open?.room.holderOf(pass)) return open;
    return (await this.#lookups.find(code, address)) ?? 'no such room';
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

/** What the URL of a socket asks for. */
export interface Place {
  code: string;
  /** `/rooms/CODE/ring` carries the packets of nodes, and `/rooms/CODE` JSON messages. */
  isRing: boolean;
  pass: string;
}

/** Reads a request target: a path and an optional query. */
export function placeIn(target: string): Place | null {
  const [, code, ring, query] = /^\/rooms\/(\d{6})(\/ring)?(\?.*)?$/.exec(target) ?? [];
  const pass = new URLSearchParams(query).get('pass') ?? '';
  return code ? { code, isRing: ring !== undefined, pass } : null;
}

export interface RoomsParts {
  rooms: Rooms;
  /** Throws a refusal when this one may open no room. */
  checkWall(request: Request, address: string): void;
  /** Where devices find this host, when it knows. */
  at(request: Request): readonly string[];
  /** The address for rate limits, if it may differ from the connection's. */
  clientAddress?(request: Request, address: string): string;
}

/** Handles `POST /rooms` and `GET /rooms/CODE/status`. The other paths are WebSockets. */
export function roomsFace({ rooms, checkWall, at, clientAddress }: RoomsParts) {
  return (request: Request, address = ''): Promise<Response> =>
    answered(request, async () => {
      const { pathname } = new URL(request.url);
      const code = /^\/rooms\/(\d{6})\/status$/.exec(pathname)?.[1];
      if (code) {
        if (request.method !== 'GET') throw wrongMethod(request.method, 'GET');
        return status(rooms, code, clientAddress?.(request, address) ?? address);
      }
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
      return json({ ...ticket, pass: presenterPass(ticket.key), at: at(request) }, 201);
    });
}

async function status(rooms: Rooms, code: string, address: string): Promise<Response> {
  const found = await rooms.find({ code, pass: '' }, address);
  if (found === 'no such room') throw new Refusal(404, `No class has the code ${code}.`);
  if (found === 'too many wrong codes') {
    throw new Refusal(429, 'Too many wrong codes were tried.', { 'Retry-After': '3' });
  }
  return json({ code });
}

/** Nothing in the body asks for a new room. */
function ticketIn(body: Uint8Array): Ticket | undefined {
  if (body.length === 0) return undefined;
  try {
    return TICKET.parse(JSON.parse(new TextDecoder().decode(body)));
  } catch {
    throw new Refusal(400, 'The body must be empty, or hold the code and key of an earlier room.');
  }
}
