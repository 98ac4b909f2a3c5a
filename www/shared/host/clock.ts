/** A monotonic clock that can stop, with timers that stop with it. */

export interface Timers {
  /** Runs `work` once the clock has advanced by `ms`. Returns a function that cancels that. */
  after(ms: number, work: () => void): () => void;
}

export const REAL_TIME: Timers = {
  after(ms, work) {
    const timer = setTimeout(work, ms);
    return () => clearTimeout(timer);
  },
};

interface Timer {
  dueAt: number;
  work(): void;
  /** Set only while the clock runs. */
  real?: ReturnType<typeof setTimeout>;
}

type Motion = { is: 'running'; lagMs: number } | { is: 'stopped'; at: number };

/** Readings from before the oldest period that is kept are dated by that period's lag. */
const PERIODS_MAX = 1_024;

export class StoppableClock implements Timers {
  readonly #realNow: () => number;
  readonly #timers = new Set<Timer>();
  #motion: Motion = { is: 'running', lagMs: 0 };
  /** How far the clock was behind real time when it showed less than `until`, oldest first. */
  readonly #periods: { until: number; lagMs: number }[] = [];

  constructor(realNow: () => number = () => performance.now()) {
    this.#realNow = realNow;
  }

  now = (): number =>
    this.#motion.is === 'stopped' ? this.#motion.at : this.#realNow() - this.#motion.lagMs;

  get isStopped(): boolean {
    return this.#motion.is === 'stopped';
  }

  /** The time until the next timer is due. It is infinite if there is none. */
  get nextTimerMs(): number {
    return Math.min(...[...this.#timers].map(({ dueAt }) => dueAt)) - this.now();
  }

  after(ms: number, work: () => void): () => void {
    const timer: Timer = { dueAt: this.now() + ms, work };
    this.#timers.add(timer);
    if (!this.isStopped) this.#arm(timer, ms);
    return () => {
      if (timer.real) clearTimeout(timer.real);
      this.#timers.delete(timer);
    };
  }

  stop(): void {
    if (this.isStopped) return;
    // A whole number survives the node's conversion to nanoseconds, so `toRealTime` finds its period.
    this.#stopAt(Math.ceil(this.now()));
    for (const timer of this.#timers) if (timer.real) clearTimeout(timer.real);
  }

  /** Moves a stopped clock forward, and runs the timers that are then due. */
  advance(ms: number): void {
    if (!this.isStopped) return;
    this.#stopAt(this.now() + Math.ceil(ms));
    const due = [...this.#timers].filter(({ dueAt }) => dueAt <= this.now());
    for (const timer of due.sort((a, b) => a.dueAt - b.dueAt)) this.#fire(timer);
  }

  /** The clock goes on from where it stood. */
  resume(): void {
    if (!this.isStopped) return;
    this.#motion = { is: 'running', lagMs: this.#lagMs };
    for (const timer of this.#timers) this.#arm(timer, timer.dueAt - this.now());
  }

  /** Returns the last real time at which the clock showed this reading. */
  toRealTime(reading: number): number {
    return reading + (this.#periods.find(({ until }) => reading < until)?.lagMs ?? this.#lagMs);
  }

  get #lagMs(): number {
    return this.#motion.is === 'running' ? this.#motion.lagMs : this.#realNow() - this.#motion.at;
  }

  #stopAt(at: number): void {
    if (this.#periods.push({ until: at, lagMs: this.#lagMs }) > PERIODS_MAX) this.#periods.shift();
    this.#motion = { is: 'stopped', at };
  }

  #arm(timer: Timer, ms: number): void {
    timer.real = setTimeout(() => this.#fire(timer), Math.max(0, Math.ceil(ms)));
  }

  #fire(timer: Timer): void {
    if (this.#timers.delete(timer)) timer.work();
  }
}
