/** Counts the messages that a node sends to other nodes on each transport, while it is observed. */

import type { Wire } from './link.ts';

/** Messages by transport: BroadcastChannel and WebSocket. */
export interface SentCounts {
  channel: number;
  socket: number;
}

/** Counting copies each packet, so it stops this long after the last reading. */
export const COUNTED_MS = 5_000;

export class TrafficCounter {
  readonly #sent: SentCounts = { channel: 0, socket: 0 };
  #until = 0;

  get isCounting(): boolean {
    return Date.now() < this.#until;
  }

  add({ isChannel }: Wire, messages: number): void {
    this.#sent[isChannel ? 'channel' : 'socket'] += messages;
  }

  /** Returns the totals, and keeps counting for some time. */
  read(): SentCounts {
    this.#until = Date.now() + COUNTED_MS;
    return { ...this.#sent };
  }
}
