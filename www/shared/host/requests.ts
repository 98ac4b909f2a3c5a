/** The client requests for which a host is waiting on its node. */

import type { Reply } from '../peer.ts';
import { REAL_TIME, type Timers } from './clock.ts';

export const REQUESTS_MAX = 1_024;
/** A node may decide on "not found" only at a read's timeout, so its host waits this much longer. */
export const READ_GRACE_MS = 1_000;
/** The node itself replies long before. This is for one that does not. */
const DEFAULT_TIMEOUT_MS = 60_000;

type Pending = { resolve: (reply: Reply) => void; cancelTimer: () => void };

export class Requests {
  readonly #pending = new Map<number, Pending>();
  readonly #clock: Timers;
  readonly #explain: (timeout: Reply) => Reply;

  /** `explain` may add the cause to the failure of a request that has timed out. */
  constructor(clock = REAL_TIME, explain = (timeout: Reply): Reply => timeout) {
    this.#clock = clock;
    this.#explain = explain;
  }

  get size(): number {
    return this.#pending.size;
  }

  /** Resolves with the node's reply to a request, or with an indefinite failure. */
  wait(request: number, timeoutMs: number): Promise<Reply> {
    const ms = timeoutMs || DEFAULT_TIMEOUT_MS;
    const expire = () =>
      this.settle(this.#explain(failed(request, `no response within ${ms} ms`, false)));
    return new Promise((resolve) => {
      this.#pending.set(request, { resolve, cancelTimer: this.#clock.after(ms, expire) });
    });
  }

  settle(reply: Reply): void {
    const pending = this.#pending.get(reply.request);
    if (!pending) return;
    this.#pending.delete(reply.request);
    pending.cancelTimer();
    pending.resolve(reply);
  }

  /** Ends all requests with an indefinite failure. */
  failAll(error: string): void {
    for (const request of [...this.#pending.keys()]) this.settle(failed(request, error, false));
  }
}

export function failed(request: number, error: string, definite: boolean): Reply {
  return { request, outcome: 'failed', error, definite, needed: 0, reached: 0 };
}
