/** An operator's calls to a running node. Turns its scans and removals into promises. */

import type { RingStatus, ScanPage } from '../generated/api.ts';
import type { Peer } from '../peer.ts';
import { isTrap } from '../trap.ts';

/** Calls the node and schedules its next turn. */
type Call = <T>(work: (peer: Peer) => T) => T;

type Pending<T> = { resolve(result: T): void; reject(error: Error): void };

export class Operator {
  readonly #call: Call;
  readonly #unavailable: (reason: string) => Error;
  /** The node limits the number of scans. */
  readonly #scans = new Map<number, Pending<ScanPage>>();
  /** Oldest first. The node limits their number too. */
  readonly #removals: Pending<string | null>[] = [];
  /** The names or addresses through which the node joins its ring. */
  readonly #seeds: string[];

  constructor(call: Call, unavailable: (reason: string) => Error, seeds: string[]) {
    this.#seeds = seeds;
    this.#call = call;
    this.#unavailable = unavailable;
  }

  get isBusy(): boolean {
    return this.#scans.size + this.#removals.length > 0;
  }

  status(): RingStatus {
    const status = this.#call((peer) => peer.status());
    if (status.membership !== 'joining' || this.#seeds.length === 0) return status;
    const problem = `${status.problem}; it is waiting for ${this.#seeds.join(' or ')}`;
    return { ...status, problem, waiting_for: this.#seeds };
  }

  /**
   * Begins to remove a member, and returns null, or returns why that is refused. Unless it is
   * forced, every key needs a replica that responds, a majority of the members must respond, and R
   * and W members must remain. The page and HTTP share this rule.
   */
  async remove(node: number, isForced: boolean): Promise<string | null> {
    const status = this.status();
    if (status.membership === 'joining') return 'the node has not joined the ring yet';
    const members = status.members.filter(({ membership }) => membership === 'member');
    if (!members.some(({ id }) => id === node)) return null;
    if (members.length === 1) return 'it is the last member of the ring';
    if (isForced) {
      this.#call((peer) => peer.leave(node));
      return null;
    }
    // A scan asks every node now; the failure detector takes seconds to notice a crash.
    const { error, lacks_replica } = await this.scan(undefined, 1, true);
    if (lacks_replica) return `${error}, or force the removal and lose those keys`;
    return this.#removeInTurn(node);
  }

  async #removeInTurn(node: number): Promise<string | null> {
    try {
      this.#call((peer) => peer.remove(node));
      return new Promise((resolve, reject) => this.#removals.push({ resolve, reject }));
    } catch (error) {
      throw isTrap(error) ? error : this.#unavailable((error as Error).message);
    }
  }

  async scan(after: Uint8Array | undefined, limit: number, allowDown: boolean): Promise<ScanPage> {
    try {
      const id = this.#call((peer) => peer.scan(after, limit, allowDown));
      return new Promise((resolve, reject) => this.#scans.set(id, { resolve, reject }));
    } catch (error) {
      throw isTrap(error) ? error : this.#unavailable((error as Error).message);
    }
  }

  /** Settles the calls that have finished. Call it after each turn of the node. */
  collect(peer: Peer): void {
    while (this.#removals.length > 0) {
      const refusal = peer.nextRemoval();
      if (refusal === undefined) break;
      // Another turn stores the decision and reports its end to the other hosts.
      this.#call(() => this.#removals.shift()?.resolve(refusal || null));
    }
    while (this.#scans.size > 0) {
      const page = peer.nextPage();
      if (!page) return;
      this.#scans.get(page.id)?.resolve(page);
      this.#scans.delete(page.id);
    }
  }

  /** Fails all calls, because the node has stopped. */
  abort(reason: string): void {
    const calls = [...this.#scans.values(), ...this.#removals.splice(0)];
    for (const call of calls) call.reject(this.#unavailable(reason));
    this.#scans.clear();
  }
}
