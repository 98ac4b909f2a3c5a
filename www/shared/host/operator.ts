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
import { amongMembers, type Conflict, cutOff, describe } from './conflicts.ts';
import type { RefusalStatus, Refusals } from './refusals.ts';

/** What `GET /rings/RING/members` returns. */
export interface Status extends RingStatus, StatusDetails, RefusalStatus {
  conflicts: Conflict[];
  /** Why the ring refuses this node, while it has not joined. */
  join_error: string | null;
}

/** A removal that has begun has no `refusal`. Only a forced one can have given up partitions. */
export interface Removal {
  refusal?: string;
  abandoned?: Abandoned;
}

/** What the operator needs of the node's host. */
export interface OperatorHost extends ChecksHost {
  log(line: string): void;
  /** The names or addresses through which the node joins its ring. */
  seeds: string[];
  conflicts(): Conflict[];
  refusals: Refusals;
  /** The reason that a seed has recently given for refusing this node. */
  joinError(): string | null;
}

type Pending<T> = { resolve(result: T): void; reject(error: Error): void };

export class Operator {
  readonly checks: Checks;
  readonly #host: OperatorHost;
  /** The node limits the number of scans. */
  readonly #scans = new Map<number, Pending<ScanPage>>();
  /** Oldest first. The node limits their number too. */
  readonly #removals: Pending<string | null>[] = [];
  /** By member. Concurrent calls for one member share their result. */
  readonly #forced = new Map<number, Pending<Removal> & { result: Promise<Removal> }>();

  constructor(host: OperatorHost) {
    this.#host = host;
    this.checks = new Checks(host);
  }

  get isBusy(): boolean {
    return this.#scans.size + this.#removals.length + this.#forced.size > 0 || this.checks.isBusy;
  }

  health(): Promise<RingCheck> {
    return this.checks.run();
  }

  status(): Status {
    const { call, seeds, refusals, stall } = this.#host;
    const conflicts = this.#host.conflicts();
    const own = call((peer) => ({
      ...peer.status(),
      ...peer.statusDetails(),
      ...refusals.status(peer),
    }));
    const status = { ...own, conflicts, join_error: null };
    if (own.membership === 'member') {
      return { ...status, problem: stall() ?? cutOff(conflicts, own) ?? own.problem };
    }
    if (own.membership !== 'joining' || seeds.length === 0) return status;
    const join_error = this.#host.joinError();
    const cause = join_error ? `, but ${join_error}` : '';
    const problem = `${own.problem}; it is waiting for ${seeds.join(' or ')}${cause}`;
    return { ...status, problem, join_error, waiting_for: seeds };
  }

  /**
   * Begins to remove a member. Unless that is forced, every key needs a replica that responds, a
   * majority of the members must respond, and R and W members must remain. The page and HTTP share
   * this rule. Force also applies to a node that is leaving already.
   */
  async remove(node: number, isForced: boolean): Promise<Removal> {
    const status = this.status();
    if (status.membership === 'joining') return { refusal: 'the node has not joined the ring yet' };
    const members = status.members.filter(({ membership }) => membership === 'member');
    const isMember = members.some(({ id }) => id === node);
    if (isMember && members.length === 1) return { refusal: 'it is the last member of the ring' };
    if (isForced) return this.#force(node);
    if (!isMember) return {};
    // A scan asks every node now; the failure detector takes seconds to notice a crash.
    const { error, lacks_replica } = await this.scan(undefined, 1, true);
    const refusal = lacks_replica
      ? `${error}, or force the removal and lose those keys`
      : await this.#removeInTurn(node);
    if (!refusal) return {};
    // Nodes that run, but cannot connect, are no reason to use force.
    const conflicts = amongMembers(status.conflicts, status);
    return { refusal: conflicts.length > 0 ? `${describe(conflicts)}, so ${refusal}` : refusal };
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

  async #removeInTurn(node: number): Promise<string | null> {
    try {
      this.#host.call((peer) => peer.remove(node));
      return new Promise((resolve, reject) => this.#removals.push({ resolve, reject }));
    } catch (error) {
      throw isTrap(error) ? error : this.#host.unavailable((error as Error).message);
    }
  }

  async scan(after: Uint8Array | undefined, limit: number, allowDown: boolean): Promise<ScanPage> {
    try {
      const id = this.#host.call((peer) => peer.scan(after, limit, allowDown));
      return new Promise((resolve, reject) => this.#scans.set(id, { resolve, reject }));
    } catch (error) {
      throw isTrap(error) ? error : this.#host.unavailable((error as Error).message);
    }
  }

  /** Settles the calls that have finished. Call it after each turn of the node. */
  collect(peer: Peer): void {
    this.checks.release(peer);
    while (this.#removals.length > 0) {
      const refusal = peer.nextRemoval();
      if (refusal === undefined) break;
      // Another turn stores the decision and reports its end to the other hosts.
      this.#host.call(() => this.#removals.shift()?.resolve(refusal || null));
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
