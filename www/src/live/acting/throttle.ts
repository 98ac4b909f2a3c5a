/**
 * Lowers the shoppers' traffic while this device is too busy for its nodes. It goes by the round
 * trips of the page's polls, which need no replica and cross every partition, so no fault slows them.
 */

/** Requests a second. */
const RATES = [30, 15, 8, 4] as const;

const PERIOD_MS = 2_000;
/** Beyond this median round trip, running replicas miss the nodes' timeout. */
const SLOW_MS = 100;
/** The traffic falls after this many slow periods in a row, and rises after this many fast ones. */
const PERIODS = { slow: 2, fast: 5 };

export class Throttle {
  /** The last time at which the rate was below the usual one. */
  loweredAt = -Infinity;
  #level = 0;
  #roundTrips: number[] = [];
  #periodEnd = 0;
  #inARow = { slow: 0, fast: 0 };

  get rate(): number {
    return RATES[this.#level] ?? 0;
  }

  get isLowered(): boolean {
    return this.#level > 0;
  }

  onRoundTrip(ms: number): void {
    this.#roundTrips.push(ms);
    if (performance.now() < this.#periodEnd) return;
    this.#periodEnd = performance.now() + PERIOD_MS;
    const all = this.#roundTrips.splice(0).sort((one, other) => one - other);
    const median = all[all.length >> 1] ?? 0;
    const slow = median > SLOW_MS ? this.#inARow.slow + 1 : 0;
    const fast = median < SLOW_MS / 2 ? this.#inARow.fast + 1 : 0;
    const change = Number(slow === PERIODS.slow) - Number(fast === PERIODS.fast);
    this.#level = Math.max(0, Math.min(RATES.length - 1, this.#level + change));
    if (this.isLowered) this.loweredAt = performance.now();
    this.#inARow = change ? { slow: 0, fast: 0 } : { slow, fast };
  }
}
