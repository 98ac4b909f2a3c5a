/** All rooms of one host: their codes, and who may look for one. */

import { answered, json, Refusal, readBody, wrongMethod } from '../http/answer.ts';
import { Lookups, type TOO_MANY } from './lookups.ts';
import { type RoomStore, readRecord, TICKET } from './record.ts';
import { Room, type RoomParts } from './room.ts';
import { type PacketReader, RoomRing } from './room-ring.ts';
import { presenterPass, random } from './tokens.ts';

const ROOMS_MAX = 32;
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
  readonly #lookups = new Lookups((code) => this.#current(code));
  readonly #reader: PacketReader;
  #store: RoomStore | undefined;
  #wakeAt: number | undefined;

  constructor(reader: PacketReader) {
    this.#reader = reader;
  }

  /** Continues the classes in `store`, and stores all classes there from now on. */
  restore(store: RoomStore): void {
    this.#store = store;
    for (const stored of store.load().map(readRecord)) {
      if (stored) this.#add({ code: stored.code, key: stored.key, stored });
    }
  }

  /** Whether this is the ticket of a class that has not ended. */
  has({ code, key }: Ticket): boolean {
    return this.#current(code)?.room.isKey(key) ?? false;
  }

  /** A new room; with the ticket of one that this host has forgotten, that one again. */
  open(earlier?: Ticket): Ticket {
    const ticket = earlier ?? { code: this.#freeCode(), key: random() };
    const { code, key } = ticket;
    const known = this.#current(code);
    if (known?.room.isKey(key)) return ticket;
    if (known) throw new Refusal(409, `Another class already uses the code ${code}.`);
    if (this.#rooms.size >= ROOMS_MAX) {
      throw new Refusal(503, `This server already hosts ${ROOMS_MAX} classes, which is its limit.`);
    }
    this.#add({ code, key, isReopened: earlier !== undefined });
    return ticket;
  }

  #add(parts: Pick<RoomParts, 'code' | 'key' | 'isReopened' | 'stored'>): void {
    const { code } = parts;
    const save: RoomParts['save'] = (record) => {
      this.#store?.save(code, JSON.stringify(record));
      this.#scheduleWake();
    };
    const room = new Room({
      ...parts,
      save: this.#store && save,
      ended: () => {
        this.#store?.remove(code);
        this.#rooms.delete(code);
        ring.end();
        this.#scheduleWake();
      },
      sentOut: (seat) => ring.sendOut(seat),
      founded: (founded) => ring.found(founded),
    });
    const ring = new RoomRing(this.#reader, room);
    this.#rooms.set(code, { room, ring });
    this.#scheduleWake();
  }

  /** A Durable Object has one alarm, so it is set for the class that ends first. */
  #scheduleWake(): void {
    const time = Math.min(...Array.from(this.#rooms.values(), ({ room }) => room.endsAt));
    if (time !== this.#wakeAt && time < Infinity) this.#store?.wakeAt?.(time);
    this.#wakeAt = time;
  }

  /** Timers stand still on a sleeping laptop, so this checks the clock too. */
  #current(code: string): OpenRoom | undefined {
    const room = this.#rooms.get(code)?.room;
    if (room && room.endsAt <= Date.now()) room.end();
    return this.#rooms.get(code);
  }

  /** Returns the room, or the reason for none. A valid pass skips the limit on wrong codes. */
  async find(
    { code, pass }: Pick<Place, 'code' | 'pass'>,
    address: string,
  ): Promise<OpenRoom | 'no such room' | typeof TOO_MANY> {
    const open = this.#current(code);
    if (open?.room.holderOf(pass)) return open;
    return (await this.#lookups.find(code, address)) ?? 'no such room';
  }

  endExpired(): void {
    for (const code of this.#rooms.keys()) this.#current(code);
  }

  /** Stops serving. The classes continue at the next start. */
  stop(): void {
    for (const { room } of this.#rooms.values()) room.stop();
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
      const earlier = ticketIn(await readBody(request, BODY_BYTES_MAX, 'send a ticket'));
      // The key is the credential for its own class, and for nothing else.
      if (!earlier || !rooms.has(earlier)) checkWall(request, address);
      const ticket = rooms.open(earlier);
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
