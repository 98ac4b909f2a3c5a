/** A stress test of a real ring, for the page, the `ring stress` command and the tests. */

import { type Figures, type Found, figuresOf } from './checker.ts';
import { objectionTo, runFaults } from './faults.ts';
import { deleteKeys, finalRead } from './final-read.ts';
import type { FaultPeriod, History } from './history.ts';
import type { StressRing } from './ring.ts';
import { runClients, type WorkloadPlan } from './workload.ts';

export interface Plan extends WorkloadPlan {
  faults: readonly FaultPeriod[];
  /** How long the ring may take to settle after the last write. */
  settleMs: number;
}

export class StressTest {
  readonly plan: Plan;
  readonly history: History = { writes: [], notSent: 0, faults: [] };
  phase: 'writing' | 'settling' | 'deleting' | 'done' = 'writing';
  found: Found = null;
  /** Why there was no final read. */
  unsettled = '';
  /** The keys that the test could not delete, or that may come back. */
  leftovers: string[] = [];
  readonly #ring: StressRing;
  readonly #writing = new AbortController();
  readonly #settling = new AbortController();
  readonly #startedAt = performance.now();

  /** The ring must be connected. The test's clock starts now. */
  constructor(ring: StressRing, plan: Plan) {
    this.#ring = ring;
    this.plan = plan;
  }

  now = (): number => performance.now() - this.#startedAt;

  get figures(): Figures {
    return figuresOf(this.history, this.found);
  }

  /** Ends the writes and the faults early. The final read and the deletion still follow. */
  stopWriting(): void {
    this.#writing.abort();
  }

  /** The same, and the test does not wait for the ring to settle. */
  abort(): void {
    this.#writing.abort();
    this.#settling.abort();
  }

  /** Rejects if the faults cannot be injected. Even then, it ends them and deletes its keys. */
  async run(): Promise<void> {
    const [ring, { plan, history }] = [this.#ring, this];
    const objection = plan.faults.length > 0 && objectionTo(ring.members);
    if (objection) throw new Error(objection);
    const control = { now: this.now, signal: this.#writing.signal };
    const parts = [
      runClients(ring, plan, history, control),
      runFaults(ring, plan.faults, history.faults, control),
    ];
    for (const part of parts) part.catch(() => this.stopWriting());
    await Promise.allSettled(parts);
    this.phase = 'settling';
    const keys = [...new Set(history.writes.map(({ key }) => key))];
    const read = await finalRead(ring, keys, plan.settleMs, this.#settling.signal);
    this.found = read.found;
    this.unsettled = 'reason' in read ? read.reason : '';
    this.phase = 'deleting';
    const undeleted = await deleteKeys(ring, keys);
    // In a ring that has not settled, a delete can miss versions that are not on their replicas.
    this.leftovers = read.found ? undeleted : keys;
    this.phase = 'done';
    await Promise.all(parts);
  }
}
