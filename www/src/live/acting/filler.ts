/** Writes the whiteboard's added keys to a live ring. */

import type { RingObserver } from '../../../pkg/dynamo_peer.js';
import type { BatchProgress } from '../../engine/types';
import { addedKey, isUnderWay, numberOf } from '../../state/added-keys';
import type { Send } from './shoppers';

export interface FillerOptions {
  observer(): RingObserver;
  /** Chooses a node for a key. The result sends a request to it. */
  connect(number: number): Send;
  changed(): void;
}

/** So many keys are written at a time. */
const WRITERS = 8;
const FILLS_MAX = 64;
/** The nodes have reported a request after this time. */
const REPORTED_MS = 3000;
const ITEMS = ['milk', 'eggs', 'tea', 'bread', 'rice', 'apples', 'soap', 'figs'];

export class Filler {
  /** Oldest first. */
  fills: BatchProgress[] = [];
  /** Resolves when no key is being written. */
  idle: Promise<unknown> = Promise.resolve();
  #wroteAt = -Infinity;

  constructor(private readonly options: FillerOptions) {}

  /** Whether one of this visit's fills has the key. */
  has(key: string): boolean {
    return this.#fillsOf(key).length > 0;
  }

  /** Whether the nodes' reports of a request for the key may be about a fill. */
  isWriting(key: string): boolean {
    const isRecent = performance.now() - this.#wroteAt < REPORTED_MS;
    return this.#fillsOf(key).some((fill) => isRecent || isUnderWay(fill));
  }

  #fillsOf(key: string): BatchProgress[] {
    return this.fills.filter(({ from, to }) => numberOf(key) >= from && numberOf(key) <= to);
  }

  /** Begins to write the keys, once the earlier ones are written. */
  fill(from: number, to: number): void {
    const counts = { requests: to - from + 1, succeeded: 0, failed: 0 };
    const progress = { from, to, began_ms: performance.now(), ...counts };
    this.fills = [...this.fills, progress].slice(-FILLS_MAX);
    let next = from;
    const writer = async (): Promise<void> => {
      while (next <= to) {
        const isStored = await this.#write(next++).catch(() => false);
        progress[isStored ? 'succeeded' : 'failed'] += 1;
        this.#wroteAt = performance.now();
        this.options.changed();
      }
    };
    this.idle = this.idle.then(() => Promise.all(Array.from({ length: WRITERS }, writer)));
  }

  /** The ring may be shared, so a key that has a value keeps it. */
  async #write(number: number): Promise<boolean> {
    const key = addedKey(number);
    const value = ITEMS[number % ITEMS.length] ?? '';
    const send = this.options.connect(number);
    const read = await send({ op: 'get', key, trustsFallbacks: true });
    if (read.outcome !== 'ok') return false;
    if (read.versions.some(({ deleted }) => !deleted)) return true;
    const { outcome, context, versions } = await send({
      op: 'put',
      key,
      value,
      context: read.context,
    });
    if (outcome !== 'ok' || !context || !versions[0]) return false;
    const write = { key, value, client: null, context };
    this.options.observer().onAcknowledged(write, versions[0], [], performance.now());
    return true;
  }
}
