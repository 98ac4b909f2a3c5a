/** One connection of the link layer, and its limits. */

import { FRAME_BYTES_MAX } from '../generated/limits.ts';
import type { Handshake } from '../peer.ts';
import { Buckets } from '../rate.ts';
import { Budget } from './budget.ts';
import { Congestion } from './congestion.ts';
import type { Target } from './dialler.ts';
import type { Life } from './life.ts';

/** One socket, whatever kind of socket it is. */
export interface Wire {
  send(bytes: Uint8Array): void;
  close(code: number, reason: string): void;
  /** Bytes handed to `send` that have not left yet; 0 where the runtime does not tell. */
  queued(): number;
  /** A BroadcastChannel. Its other end is in this browser, where a lock keeps names unique. */
  readonly isChannel?: boolean;
}

export const PACKET_BYTES_MAX = FRAME_BYTES_MAX;
const QUEUED_BYTES_MAX = 4 * PACKET_BYTES_MAX;
export const GREETING_MS = 5_000;
/** No stranger can open a channel, and a browser that starts many workers is slow. */
const CHANNEL_GREETING_MS = 20_000;
/** Of what has been sent and not been heard of since; a fast link has some of it in its buffers. */
const UNDERWAY_BYTES_MAX = 16 * PACKET_BYTES_MAX;
/** Packets from one link, and signs of life; far beyond what a ring in good health sends. */
const RATE = { perSecond: 10_000, burst: 20_000 };

/** WebSocket close codes; those from 4000 on are ours. */
export const CLOSE = {
  goingAway: 1001,
  notBytes: 1003,
  tooLong: 1009,
  later: 1013,
  refused: 4401,
  noGreeting: 4408,
  superseded: 4409,
  taken: 4410,
} as const;

/** What every socket of a ring has, at a node or at a class's relay. */
export class Connection {
  readonly wire: Wire;
  timer: ReturnType<typeof setTimeout> | null = null;
  /** Present while a socket's handshake is in progress. */
  handshake: Handshake | null = null;

  constructor(wire: Wire) {
    this.wire = wire;
  }

  /** Whether so much waits in the socket that further packets are dropped. */
  get isFull(): boolean {
    return this.wire.queued() > QUEUED_BYTES_MAX;
  }

  /** Calls `onLate` unless the timer is cleared within the time limit of a handshake. */
  expectGreeting(onLate: () => void): void {
    this.timer = setTimeout(onLate, this.wire.isChannel ? CHANNEL_GREETING_MS : GREETING_MS);
  }

  endHandshake(): void {
    this.handshake?.free();
    this.handshake = null;
  }
}

/** Who is at the other end of a link, according to its hello. */
export interface Party {
  kind: 'node' | 'observer';
  id: number;
}

/** The packets of nodes that have entered and left one end of a link. */
export interface PacketCounts {
  sent: number;
  received: number;
}

export class Link extends Connection {
  /** Known once its hello has been accepted, which may be before the handshake is complete. */
  party: Party | null = null;
  /** Known once the other side has been greeted, and has its name for itself. */
  node: number | null = null;
  /** Which node it says that it is. */
  claim: number | null = null;
  /** The id of the observer at the other end, if that is not a node. */
  observer: number | null = null;
  /** The process at the other end; a class's server says nothing of its own. */
  life: Life | null = null;
  /** Whether it has answered since it was last asked for a sign of life. */
  isAlive = false;
  readonly target: Target | null;
  /** What was said over this link of the process at this end. */
  readonly own: Life;
  readonly packets: PacketCounts = { sent: 0, received: 0 };
  readonly buckets = new Buckets(RATE);
  readonly congestion = new Congestion((bytes) => this.wire.send(bytes));
  budget = new Budget(UNDERWAY_BYTES_MAX);

  constructor(wire: Wire, target: Target | null, own: Life) {
    super(wire);
    this.target = target;
    this.own = own;
  }
}
