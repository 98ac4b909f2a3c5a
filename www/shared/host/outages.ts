/** Logs when a node begins and ceases to suspect another. */

import type { Peer } from '../peer.ts';

/** The node's status is read at most this often, which also limits the log of a flapping link. */
const INTERVAL_MS = 1_000;

export class OutageLog {
  readonly #log: (line: string) => void;
  /** When each suspicion was logged, by the node's name. */
  readonly #since = new Map<string, number>();
  #readAt = 0;

  constructor(log: (line: string) => void) {
    this.#log = log;
  }

  /** Call it after each turn of the node. */
  update(peer: Peer): void {
    const now = Date.now();
    if (Math.abs(now - this.#readAt) < INTERVAL_MS) return;
    this.#readAt = now;
    const status = peer.status();
    if (status.membership !== 'member') return;
    for (const { name, is_up, membership } of status.members) {
      const since = this.#since.get(name);
      if (membership === 'removed') this.#since.delete(name);
      else if (!is_up && since === undefined) {
        this.#since.set(name, now);
        this.#log(`${name} is unreachable`);
      } else if (is_up && since !== undefined) {
        this.#since.delete(name);
        this.#log(`${name} is reachable again after ${Math.round((now - since) / 1_000)} s`);
      }
    }
  }
}
