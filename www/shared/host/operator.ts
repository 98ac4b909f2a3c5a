/** An operator's calls to a running node. Turns its scans and removals into promises. */

import type {
  Abandoned,
  RingCheck,
  RingStatus,
  ScanPage,
  StatusDetails,
} from '../generated/api.ts';
import type { Peer } from '../peer.ts';
import { abandonedText } from '../removal-text.ts';
import { isTrap } from '../trap.ts';
import { Checks, type ChecksHost } from './checks.ts';
import { Founding, type FoundingHost, type FoundingOptions, type InitResult } from './founding.ts';
import type { RefusalStatus, Refusals } from './refusals.ts';

/** What `GET /rings/RING/members` returns. */
export interface Status extends RingStatus, StatusDetails, RefusalStatus {
  /** Why the ring refuses this node, while it has not joined. */
  join_error: string | null;
}

/** A removal that has begun has no `refusal`. Only a forced one can have given up partitions. */
export interface Removal {
  refusal?: string;
  abandoned?: Abandoned;
}

/** What the operator needs of the node's host. */
export interface OperatorHost extends ChecksHost, FoundingHost {
  founding: FoundingOptions | undefined;
  /** The names or addresses through which the node joins its ring. */
  seeds: string[];
  refusals: Refusals;
  /** The reason that a seed has recently given for refusing this node. */
  joinError(): string | null;
}

type Pending<T> = { resolve(result: T): void; reject(error: Error): void };

export class Operator {
  readonly checks: Checks;
  readonly founding: Founding;
  readonly #host: OperatorHost;
  /** The node limits the number of scans. */
  readonly #scans = new Map<number, Pending<ScanPage>>();
  /** Oldest first. The node limits their number too. */
  readonly #removals: (Pending<Removal> & { node: number })[] = [];
  /** By member. Concurrent calls for one member share their result. */
  readonly #forced = new Map<number, Pending<Removal> & { result: Promise<Removal> }>();

  constructor(host: OperatorHost) {
    this.#host = host;
    this.checks = new Checks(host);
    this.founding = new Founding(host, host.founding);
  }

  get isBusy(): boolean {
    return this.#scans.size + this.#removals.length + this.#forced.size > 0 || this.checks.isBusy;
  }

  init(waitMs: number): Promise<InitResult> {
    return this.founding.init(waitMs);
  }

  async health(): Promise<RingCheck> {
    this.#refuseIfWaiting();
    return this.checks.run();
  }

  #refuseIfWaiting(): void {
    const isWaiting = this.#host.call((peer) => this.founding.isWaiting(peer));
    if (isWaiting) throw this.#host.unavailable(this.status().problem ?? '');
  }

  status(): Status {
    const { call, seeds, refusals, stall } = this.#host;
    const own = call((peer) => ({
      ...peer.status(),
      ...peer.statusDetails(),
      ...refusals.status(peer),
    }));
    const status = { ...own, join_error: null };
    if (own.membership === 'member') {
      return { ...status, problem: stall() ?? own.problem };
    }
    if (own.membership !== 'joining') return status;
    const advice = call((peer) => this.founding.advice(peer));
    if (seeds.length === 0) return { ...status, problem: `${own.problem}${advice}` };
    const join_error = own.zone_error ?? this.#host.joinError();
    // The siblings of a Durable Object are waiting too.
    if (advice && !join_error && !this.#host.founding?.hasSeeds) {
      return { ...status, problem: `${own.problem}${advice}` };
    }
    const cause = join_error ? `${own.zone_error ? ':' : ', but'} ${join_error}` : advice;
    const problem = `${own.problem}; it is waiting for ${seeds.join(' or ')}${cause}`;
    return { ...status, problem, join_error, waiting_for: seeds };
  }

  /** Begins to remove a member. Force also applies to a node that is leaving already. */
  async remove(node: number, isForced: boolean): Promise<Removal> {
    if (!isForced) return this.#removeSafely(node);
    const refusal = this.#host.call((peer) => peer.checkRemoval(node));
    return refusal ? { refusal } : this.#force(node);
  }

  #force(node: number): Promise<Removal> {
    const running = this.#forced.get(node);
    if (running) return running.result;
    this.#host.call((peer) => peer.leave(node));
    let pending!: Pending<Removal>;
    const result = new Promise<Removal>((resolve, reject) => {
      pending = { resolve, reject };
    });
    this.#forced.set(node, { ...pending, result });
    return result;
  }

  async #removeSafely(node: number): Promise<Removal> {
    try {
      this.#host.call((peer) => peer.remove(node));
      return new Promise((resolve, reject) => this.#removals.push({ node, resolve, reject }));
    } catch (error) {
      throw isTrap(error) ? error : this.#host.unavailable((error as Error).message);
    }
  }

  async scan(after: Uint8Array | undefined, limit: number, allowDown: boolean): Promise<ScanPage> {
    this.#refuseIfWaiting();
    try {
      const connected = Uint32Array.from(this.#host.connected());
      const id = this.#host.call((peer) => peer.scan(after, limit, allowDown, connected));
      return new Promise((resolve, reject) => this.#scans.set(id, { resolve, reject }));
    } catch (error) {
      throw isTrap(error) ? error : this.#host.unavailable((error as Error).message);
    }
  }

  /** Settles the calls that have finished. Call it after each turn of the node. */
  collect(peer: Peer): void {
    this.checks.release(peer);
    while (this.#removals.length > 0) {
      const result = peer.nextRemovalResult();
      if (!result) break;
      const at = this.#removals.findIndex(({ node }) => node === result.node);
      const [call] = this.#removals.splice(at, 1);
      // Another turn stores the decision and reports its end to the other hosts.
      this.#host.call(() => call?.resolve(result.refusal ? { refusal: result.refusal } : {}));
    }
    this.#collectForced(peer);
    while (this.#scans.size > 0) {
      const page = peer.nextPage();
      if (!page) return;
      this.#scans.get(page.id)?.resolve(page);
      this.#scans.delete(page.id);
    }
  }

  #collectForced(peer: Peer): void {
    for (let abandoned = peer.nextAbandoned(); abandoned; abandoned = peer.nextAbandoned()) {
      this.#host.log(`a ${abandonedText(abandoned)}`);
      this.#forced.get(abandoned.removed)?.resolve({ abandoned });
    }
    for (const [node, { resolve }] of this.#forced) {
      if (peer.isForcing(node)) continue;
      resolve({});
      this.#forced.delete(node);
    }
  }

  /** Fails all calls, because the node has stopped. */
  abort(reason: string): void {
    const calls = [...this.#scans.values(), ...this.#removals.splice(0), ...this.#forced.values()];
    for (const call of calls) call.reject(this.#host.unavailable(reason));
    this.checks.abort(reason);
    this.#scans.clear();
    this.#forced.clear();
  }
}
