/** An operator's calls to a running node. Turns its scans into promises. */

import type { RingStatus, ScanPage } from '../generated/api.ts';
import type { Peer } from '../peer.ts';
import { isTrap } from '../trap.ts';

/** Calls the node and schedules its next turn. */
type Call = <T>(work: (peer: Peer) => T) => T;

export class Operator {
  readonly #call: Call;
  readonly #unavailable: (reason: string) => Error;
  /** The node limits the number of scans. */
  readonly #scans = new Map<number, { resolve(page: ScanPage): void; reject(e: Error): void }>();

  constructor(call: Call, unavailable: (reason: string) => Error) {
    this.#call = call;
    this.#unavailable = unavailable;
  }

  get isScanning(): boolean {
    return this.#scans.size > 0;
  }

  status(): RingStatus {
    return this.#call((peer) => peer.status());
  }

  remove(node: number): void {
    this.#call((peer) => peer.leave(node));
  }

  async scan(after: Uint8Array | undefined, limit: number, allowDown: boolean): Promise<ScanPage> {
    try {
      const id = this.#call((peer) => peer.scan(after, limit, allowDown));
      return new Promise((resolve, reject) => this.#scans.set(id, { resolve, reject }));
    } catch (error) {
      throw isTrap(error) ? error : this.#unavailable((error as Error).message);
    }
  }

  /** Settles the scans that have finished. Call it after each turn of the node. */
  collect(peer: Peer): void {
    while (this.isScanning) {
      const page = peer.nextPage();
      if (!page) return;
      this.#scans.get(page.id)?.resolve(page);
      this.#scans.delete(page.id);
    }
  }

  /** Fails all scans, because the node has stopped. */
  abort(reason: string): void {
    for (const scan of this.#scans.values()) scan.reject(this.#unavailable(reason));
    this.#scans.clear();
  }
}
