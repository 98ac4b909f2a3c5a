/**
 * The sockets of a class's real ring: each packet goes to the nodes that it is for. The room is no
 * node. What a greeting says, and whom a packet is for, the module reads.
 */

import { decodeEnvelope, isEnvelope } from '../../shared/links/envelope.ts';
import { advance } from '../../shared/links/greeting.ts';
import { CLOSE, Connection, PACKET_BYTES_MAX, type Wire } from '../../shared/links/link.ts';
import { encodeRejection } from '../../shared/links/rejection.ts';
import type { Handshake } from '../../shared/peer.ts';
import { Buckets } from '../../shared/rate.ts';
import type { ToAll } from '../../shared/room-texts.ts';
import type { Room } from './room.ts';
import { PRESENTER } from './tokens.ts';

export interface PacketReader {
  /** For the greetings of one ring; throws when its name or secret are none. */
  ring(name: string, secret: string): RingReader;
  /** Begins a handshake in which the room is the server. */
  listenHandshake(secret: string): Handshake;
  /** The nodes that a packet's frames are for. */
  route(packet: Uint8Array): ArrayLike<number>;
  /** `from, to, kind` of each of its frames, one after another. */
  traffic(packet: Uint8Array, most: number): ArrayLike<number>;
  kindName(kind: number): string;
}

export interface RingReader {
  /** A greeting of nobody in the ring: for the first who is there. */
  hello(): Uint8Array;
  /** The node that says hello; throws a sentence when it may not come in. */
  greet(hello: Uint8Array): number;
  nodeNamed(name: string): number;
  free(): void;
}

/** Sockets that have not proved the secret yet. */
const PENDING_MAX = 200;
/** From one node; a ring of sixty in good health sends a tenth of it. */
const RATE = { perSecond: 500, burst: 2_000 };
/** What a picture has room for. */
const PASSED = { most: 48, ms: 250 };
const LINK = /^#ring=([a-z0-9-]{1,32})\.([0-9a-f]{32})/;

export class RingLink extends Connection {
  name: string | null = null;
  hello: Uint8Array | null = null;
  /** It has been told who else is there. */
  isAnswered = false;
  readonly buckets = new Buckets(RATE);
  /** From the socket's URL. It proves which node this is. */
  readonly pass: string;
  isClosed = false;

  constructor(wire: Wire, pass: string) {
    super(wire);
    this.pass = pass;
  }
}

export class RoomRing {
  readonly #reader: PacketReader;
  readonly #room: Room;
  #ring: RingReader | null = null;
  #secret = '';
  #founded: ToAll['ring'] = { link: '', via: '' };
  /** The names of the nodes that have connected, by number. */
  #names = new Map<number, string>();
  readonly #links = new Map<string, RingLink>();
  readonly #pending = new Set<RingLink>();
  #passed: [string, string, string][] = [];
  #passedAt = 0;

  constructor(reader: PacketReader, room: Room) {
    this.#reader = reader;
    this.#room = room;
  }

  /** The wall says which ring it is. */
  found(founded: ToAll['ring']): void {
    if (this.#founded.link === founded.link) return;
    this.end();
    const [, name = '', secret = ''] = LINK.exec(founded.link) ?? [];
    if (!secret) return;
    const ring = this.#reader.ring(name, secret);
    this.#founded = founded;
    this.#ring = ring;
    this.#secret = secret;
    this.#names = new Map();
  }

  /** A socket that is open. Its first messages are a handshake. */
  add(wire: Wire, pass: string): RingLink {
    const link = new RingLink(wire, pass);
    const [oldest] = this.#pending.add(link);
    if (oldest && this.#pending.size > PENDING_MAX) this.#drop(oldest, CLOSE.later, 'try later');
    link.expectGreeting(() => this.#drop(link, CLOSE.noGreeting, 'no greeting'));
    return link;
  }

  message(link: RingLink, data: Uint8Array | string): void {
    if (link.isClosed) return;
    if (typeof data === 'string') this.#drop(link, CLOSE.notBytes, 'expected a binary message');
    else if (data.length > PACKET_BYTES_MAX) this.#drop(link, CLOSE.tooLong, 'too long');
    else if (link.name === null || link.handshake) this.#shakeHands(link, data);
    else if (link.buckets.take('') === 0 && this.#isFrom(link.name, data)) this.#pass(data);
  }

  closed(link: RingLink): void {
    link.isClosed = true;
    link.endHandshake();
    this.#pending.delete(link);
    if (link.timer) clearTimeout(link.timer);
    if (link.name !== null && this.#links.get(link.name) === link) this.#links.delete(link.name);
  }

  sendOut(seat: string): void {
    const link = this.#links.get(seat);
    if (link) this.#drop(link, CLOSE.refused, 'removed by the presenter');
  }

  end(): void {
    // A handshake in progress is about the old ring's secret.
    const proving = [...this.#pending].filter(({ handshake }) => handshake);
    for (const link of [...this.#links.values(), ...proving])
      this.#drop(link, CLOSE.goingAway, 'the ring has ended');
    this.#ring?.free();
    this.#ring = null;
    this.#founded = { link: '', via: '' };
  }

  #shakeHands(link: RingLink, message: Uint8Array): void {
    if (!this.#ring) {
      this.#drop(link, CLOSE.refused, 'the class has no ring yet');
      return;
    }
    link.handshake ??= this.#reader.listenHandshake(this.#secret);
    let hello: Uint8Array | undefined;
    try {
      hello = advance(link.handshake, link.wire, message);
    } catch (thrown) {
      link.wire.send(encodeRejection(thrown as Error));
      this.#drop(link, CLOSE.refused, (thrown as Error).message);
      return;
    }
    if (hello) this.#greet(link, this.#ring, hello);
    else if (link.handshake.isComplete()) link.endHandshake();
  }

  #greet(link: RingLink, ring: RingReader, hello: Uint8Array): void {
    let name: string;
    try {
      name = this.#seatOf(ring, hello, link.pass);
    } catch (thrown) {
      this.#drop(link, CLOSE.refused, (thrown as Error).message);
      return;
    }
    if (link.timer) clearTimeout(link.timer);
    this.#pending.delete(link);
    const before = this.#links.get(name);
    link.name = name;
    link.hello = hello;
    this.#links.set(name, link);
    if (before) this.#drop(before, CLOSE.superseded, 'replaced by a newer socket');
    for (const one of this.#links.values()) this.#answer(one);
  }

  /** Throws a sentence when this one may not come in. */
  #seatOf(ring: RingReader, hello: Uint8Array, pass: string): string {
    const id = ring.greet(hello);
    const name = this.#room.holderOf(pass);
    if (!name || ring.nodeNamed(name) !== id) {
      throw new Error('this node is not a participant, or its address lacks its pass');
    }
    if (name !== PRESENTER && !this.#room.places.claim(name)) throw new Error('the ring is full');
    this.#names.set(id, name);
    return name;
  }

  /** Whether the envelope, or every frame of the packet, names this node as its sender. */
  #isFrom(name: string, packet: Uint8Array): boolean {
    if (isEnvelope(packet)) return this.#names.get(decodeEnvelope(packet).from) === name;
    const frames = this.#reader.route(packet).length;
    const senders = Array.from(this.#reader.traffic(packet, frames)).filter((_, i) => i % 3 === 0);
    return senders.length === frames && senders.every((id) => this.#names.get(id) === name);
  }

  /** Each hears the greeting of the member that takes in; that one hears the room's own. */
  #answer(link: RingLink): void {
    if (link.isAnswered || !link.handshake) return;
    const { via } = this.#founded;
    const hello = link.name === via ? this.#ring?.hello() : this.#links.get(via)?.hello;
    if (!hello) return;
    link.isAnswered = true;
    link.wire.send(link.handshake.acceptHello(hello));
  }

  #pass(packet: Uint8Array): void {
    const isObserved = isEnvelope(packet);
    const ids = isObserved ? [decodeEnvelope(packet).to] : Array.from(this.#reader.route(packet));
    for (const id of new Set(ids)) {
      const link = this.#links.get(this.#names.get(id) ?? '');
      // As a network does: what has no way, or no room on it, is lost.
      if (link?.isAnswered && !link.isFull) link.wire.send(packet);
    }
    if (!isObserved) this.#show(packet);
  }

  #show(packet: Uint8Array): void {
    const now = performance.now();
    if (now - this.#passedAt > PASSED.ms) [this.#passed, this.#passedAt] = [[], now];
    const left = PASSED.most - this.#passed.length;
    if (left <= 0) return;
    const numbers = Array.from(this.#reader.traffic(packet, left));
    for (let i = 0; i + 2 < numbers.length; i += 3) {
      const [from = 0, to = 0, kind = 0] = numbers.slice(i, i + 3);
      const [a, b] = [this.#names.get(from), this.#names.get(to)];
      if (a && b) this.#passed.push([a, b, this.#reader.kindName(kind)]);
    }
    this.#room.tell('passed', () => this.#passed);
  }

  #drop(link: RingLink, code: number, why: string): void {
    link.wire.close(code, why.replace(/[^\x20-\x7e]/g, '?').slice(0, 120));
    this.closed(link);
  }
}
