/** An operator's calls to a running node. Turns its scans into promises. */

import type { RingStatus, ScanPage } from '../../shared/generated/api.ts';
import type { Peer } from '../../shared/peer.ts';
import { isTrap } from '../../shared/trap.ts';
import { notYet } from '../http/answer.ts';
import type { RingOperator } from '../http/service.ts';

/** Calls the node and schedules its next turn. */
type Call = <T>(work: (peer: Peer) => T) => T;

export class Operator implements RingOperator {
  readonly #call: Call;
  /** The node limits the number of scans. */
  readonly #scans = new Map<number, { resolve(page: ScanPage): void; reject(e: Error): void }>();

  constructor(call: Call) {
    this.#call = call;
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
      throw isTrap(error) ? error : notYet((error as Error).message);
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
    for (const scan of this.#scans.values()) scan.reject(notYet(reason));
    this.#scans.clear();
  }
}
