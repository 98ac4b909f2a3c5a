/** The commands that an observer or a node has sent, until their results arrive. */

import { REAL_TIME, type Timers } from '../host/clock.ts';
import { decodeEnvelope, type Envelope, encodeEnvelope } from '../links/envelope.ts';
import { PACKET_BYTES_MAX } from '../links/link.ts';
import { type Commands, decodeBody, encodeBody, type Result } from './protocol.ts';

/** A command got no result in time. It may still have taken effect. */
export class NoResponse extends Error {}

/** The result of a command exceeds a packet. */
export class ResultTooLarge extends Error {}

/** How a command travels. */
export interface Route extends Pick<Envelope, 'to' | 'from' | 'observer'> {
  send(bytes: Uint8Array): void;
  timeoutMs: number;
  /** Measures the timeout. By default, real time does. */
  clock?: Timers;
}

const PENDING_MAX = 1_024;

export class Calls {
  readonly #pending = new Map<number, (result: Result | null) => void>();
  #nextId = 0;

  /** Sends a command. Rejects with the node's error, or with `NoResponse`. */
  call<K extends keyof Commands>(
    type: K,
    args: Commands[K]['in'],
    { send, timeoutMs, clock = REAL_TIME, ...header }: Route,
  ): Promise<Commands[K]['out']> {
    return new Promise((resolve, reject) => {
      const id = this.#nextId++;
      const body = encodeBody({ id, type, args });
      const bytes = encodeEnvelope({ kind: 'command', ...header, body });
      if (bytes.length > PACKET_BYTES_MAX) throw new Error('the request is too large');
      if (this.#pending.size >= PENDING_MAX) throw new Error('too many requests are pending');
      const settle = (result: Result | null) => {
        cancelTimer();
        this.#pending.delete(id);
        if (!result) reject(new NoResponse('the node did not respond'));
        else if ('error' in result)
          reject(new (result.isTooLarge ? ResultTooLarge : Error)(result.error));
        else resolve(result.value as Commands[K]['out']);
      };
      const cancelTimer = clock.after(timeoutMs, () => settle(null));
      this.#pending.set(id, settle);
      send(bytes);
    });
  }

  onResult(envelope: Uint8Array): void {
    const result = decodeBody(decodeEnvelope(envelope).body);
    if (result) this.#pending.get(result.id)?.(result as Result);
  }

  /** Rejects all pending calls. */
  abort(): void {
    for (const settle of this.#pending.values()) settle(null);
  }
}
