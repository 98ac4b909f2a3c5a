/** Times a live ring's way back to health, and counts its repairs, by the results of its checks. */

import type { NodeRepairs, RingHealth, RingRecovery } from '../../engine/types';

/** A recovery that no action explains is forgotten if it ends within this time. */
const PASSING_MS = 5_000;

export class RecoveryMeter {
  /** The latest one, which may have ended. */
  recovery: RingRecovery | null = null;
  #previous: RingRecovery | null = null;
  #haveViewsDiffered = false;
  #repairs: Map<string, NodeRepairs> | null = null;

  get #open(): RingRecovery | null {
    return this.recovery?.ended_ms === null ? this.recovery : null;
  }

  /** Each incident has a recovery of its own. */
  onIncident(): void {
    this.recovery = null;
  }

  /** Call it with a check's counters, before the status that the check has found. */
  onRepairs(all: readonly NodeRepairs[]): void {
    const [before, open] = [this.#repairs, this.#open];
    this.#repairs = new Map(all.map((repairs) => [repairs.incarnation, repairs]));
    if (!before || !open) return;
    const added = (mechanism: Exclude<keyof NodeRepairs, 'incarnation'>) =>
      all.reduce(
        (sum, one) => sum + one[mechanism] - (before.get(one.incarnation)?.[mechanism] ?? 0),
        0,
      );
    open.hints_delivered += added('handoff');
    open.transferred += added('transfer');
    if (open.recovery_ms === null) return;
    open.restored.read_repair += added('read_repair');
    open.restored.anti_entropy += added('anti_entropy');
  }

  /** `at` is when the ring came to have this health, as far as the page knows. `changedAt` is its latest action. */
  onHealth({ status, outstanding }: RingHealth, at: number, changedAt: number): void {
    if (status !== 'healthy' && !this.#open) this.#begin(at);
    const open = this.#open;
    if (!open) return;
    const isWhole = status === 'healthy' || status === 'recovering';
    open.recovery_ms = isWhole ? (open.recovery_ms ?? at) : null;
    const doViewsDiffer = outstanding.suspicious + outstanding.stale_views > 0;
    if (this.#haveViewsDiffered && !doViewsDiffer) open.agreed_ms = isWhole ? at : null;
    this.#haveViewsDiffered = doViewsDiffer;
    if (status !== 'healthy') return;
    open.ended_ms = at;
    const isPassing = changedAt < open.began_ms && at < open.began_ms + PASSING_MS;
    if (isPassing) this.recovery = this.#previous;
  }

  #begin(began_ms: number): void {
    const times = { began_ms, recovery_ms: null, agreed_ms: null, ended_ms: null };
    const restored = {
      restart: 0,
      handoff: 0,
      read_repair: 0,
      anti_entropy: 0,
      transfer: 0,
      write: 0,
    };
    this.#previous = this.recovery;
    this.recovery = {
      ...times,
      hints_delivered: 0,
      transferred: 0,
      restored,
    };
  }
}
