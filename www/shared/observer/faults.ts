/** Applies injected faults to one node, and ends each of them when its time is up. */

import { FAULT_MS, type Fault, type FaultStatus, type Sides } from './protocol.ts';

/** Plain data, so that it can outlive a worker or a Durable Object. Times are `Date.now()`. */
export interface FaultState {
  killed: { until: number; isDiskLost: boolean } | null;
  partition: { until: number; sides: Sides } | null;
}

export const NO_FAULTS: FaultState = { killed: null, partition: null };

export interface FaultTarget {
  /** Discards the node's memory and its links. */
  kill(): Promise<void> | void;
  /** Empties the journal of the killed node. */
  erase(): Promise<void> | void;
  restart(): Promise<void> | void;
  /** Drops all packets between the two sides; null ends the network partition. */
  partition(sides: Sides | null): void;
  store(state: FaultState): void;
  log(line: string): void;
}

export class Faults {
  readonly #target: FaultTarget;
  #state: FaultState;
  #timer: ReturnType<typeof setTimeout> | null = null;
  /** The end of the fault that is being applied. */
  #applying: Promise<void> = Promise.resolve();
  #isStopped = false;

  /** If `isKilled` is true afterwards, the caller must not start the node. */
  constructor(target: FaultTarget, stored: FaultState = NO_FAULTS) {
    const current = <T extends { until: number }>(fault: T | null) =>
      fault && fault.until > Date.now() ? fault : null;
    this.#target = target;
    this.#state = { killed: current(stored.killed), partition: current(stored.partition) };
    if (this.#state.partition) target.partition(this.#state.partition.sides);
    this.#schedule();
  }

  get isKilled(): boolean {
    return this.#state.killed !== null;
  }

  status(): FaultStatus {
    const { killed, partition } = this.#state;
    const left = (until: number) => Math.max(0, until - Date.now());
    return {
      killed: killed && { leftMs: left(killed.until), isDiskLost: killed.isDiskLost },
      partition: partition && { leftMs: left(partition.until), sides: partition.sides },
    };
  }

  /** Faults take effect one at a time, in the order of the calls. */
  apply(fault: Fault): Promise<void> {
    const applied = this.#applying.then(() => (this.#isStopped ? undefined : this.#apply(fault)));
    this.#applying = applied.catch(() => undefined);
    return applied;
  }

  stop(): void {
    this.#isStopped = true;
    if (this.#timer) clearTimeout(this.#timer);
  }

  async #apply(fault: Fault): Promise<void> {
    const { killed } = this.#state;
    const until = Date.now() + (('forMs' in fault && fault.forMs) || FAULT_MS);
    switch (fault.kind) {
      case 'kill':
      case 'lose-disk':
        this.#set({ killed: { until, isDiskLost: killed?.isDiskLost ?? false } });
        if (!killed) await this.#target.kill();
        if (fault.kind === 'kill') return;
        await this.#target.erase();
        return this.#set({ killed: { until, isDiskLost: true } });
      case 'restart':
        if (!killed) return;
        this.#set({ killed: null });
        return this.#target.restart();
      case 'partition':
        this.#target.partition(fault.sides);
        return this.#set({ partition: { until, sides: fault.sides } });
      case 'heal':
        this.#target.partition(null);
        return this.#set({ partition: null });
    }
  }

  #set(change: Partial<FaultState>): void {
    this.#state = { ...this.#state, ...change };
    this.#target.store(this.#state);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#timer) clearTimeout(this.#timer);
    const killEnd = this.#state.killed?.until ?? Infinity;
    const end = Math.min(killEnd, this.#state.partition?.until ?? Infinity);
    if (end === Infinity || this.#isStopped) return;
    const kind = end === killEnd ? 'restart' : 'heal';
    const expire = () =>
      this.apply({ kind }).catch((error) => this.#target.log(`the ${kind} failed: ${error}`));
    this.#timer = setTimeout(expire, end - Date.now());
  }
}
