/** The clock of a held request's picture. It stands still while the visitor is busy with anything. */

import { StoppableClock } from '../../../shared/host/clock';
import { FLIGHT_MS } from '../observing/replay';

export const UNATTENDED_MS = 600_000;
/** A held flight lasts longer than that of a recording. */
const HALF_FLIGHT_MS = 900;

type Cause = 'pause' | 'menu' | 'dialog';

export class HoldPace {
  readonly #clock = new StoppableClock();
  readonly #causes = new Set<Cause>();
  readonly #onUnattended: () => void;
  /** How many calls of `during` have not ended. */
  #works = 0;
  #halves = 0;
  /** When the present half of a flight began, if arrows are moving. */
  #halfAt: number | undefined;
  #interrupt: () => void = () => {};
  #unattended: ReturnType<typeof setTimeout> | undefined;
  #isStopped = false;
  #isSkipping = false;

  constructor(onUnattended: () => void) {
    this.#onUnattended = onUnattended;
  }

  /** It advances by `FLIGHT_MS` in each hop, and never beyond the present half of it. */
  get flightTime(): number {
    const ms = this.#halfAt === undefined ? 0 : this.#clock.now() - this.#halfAt;
    return ((this.#halves + Math.min(1, ms / HALF_FLIGHT_MS)) * FLIGHT_MS) / 2;
  }

  waitsFor(cause: Cause): boolean {
    return this.#causes.has(cause);
  }

  /** Each call counts as a press. */
  set(cause: Cause, isWaiting: boolean): void {
    if (isWaiting) this.#causes.add(cause);
    else this.#causes.delete(cause);
    this.#update();
  }

  async during(work: () => Promise<void>): Promise<void> {
    this.#works += 1;
    this.#update();
    try {
      await work();
    } finally {
      this.#works -= 1;
      this.#update();
    }
  }

  wait(ms: number): Promise<void> {
    return new Promise((resolve) => {
      if (this.#isStopped) return resolve();
      const cancel = this.#clock.after(this.#isSkipping ? 0 : ms, resolve);
      this.#interrupt = () => {
        cancel();
        resolve();
      };
    });
  }

  async flyHalf(): Promise<void> {
    this.#halfAt = this.#clock.now();
    await this.wait(HALF_FLIGHT_MS);
    this.#halfAt = undefined;
    this.#halves += 1;
  }

  /** Ends the present wait. */
  interrupt(): void {
    this.#interrupt();
  }

  /** Takes the time out of the present wait and all later ones. A pause still holds them. */
  skip(): void {
    this.#isSkipping = true;
    this.#interrupt();
  }

  /** Ends the present wait, and all later ones. */
  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#unattended);
    this.#interrupt();
  }

  #update(): void {
    if (this.#isStopped) return;
    if (this.#causes.size + this.#works > 0) this.#clock.stop();
    else this.#clock.resume();
    clearTimeout(this.#unattended);
    this.#unattended = setTimeout(this.#onUnattended, UNATTENDED_MS);
  }
}
