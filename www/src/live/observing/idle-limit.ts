/**
 * Disconnects an unused page from a ring on Cloudflare. Durable Objects are billed for as long as
 * any socket is open, so slow polling alone would still use up the free plan's day.
 */

import type { Host, Member } from './members';

export const IDLE_MINUTES = 60;

export class IdleLimit {
  readonly #disconnect: () => void;
  readonly #hosts = new Set<Host | null>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isReached = false;

  constructor(disconnect: () => void) {
    this.#disconnect = disconnect;
  }

  get isReached(): boolean {
    return this.#isReached;
  }

  start(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#expire, IDLE_MINUTES * 60_000);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** Call it whenever a person or a script uses the page. */
  onUse = (): void => {
    if (this.#timer !== undefined) this.start();
  };

  onMembers(members: readonly Member[]): void {
    for (const { host } of members) this.#hosts.add(host);
  }

  /** A server that has never reported may be Cloudflare, which bills each connection attempt. */
  #expire = (): void => {
    this.#isReached = this.#hosts.has('durable-object') || !this.#hosts.has('process');
    if (this.#isReached) this.#disconnect();
    else this.start();
  };
}
