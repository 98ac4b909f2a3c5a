/**
 * Starts a tab's workers a few at a time. Each shakes hands with all the others, which costs those
 * less if several come at once. But if a slow device takes on too many, their handshakes time out and
 * are repeated, and it never catches up. So the number follows how long the latest workers took.
 */

/**
 * The most workers that start at a time. Chromium has room for about 124 wasm instances in a
 * process, so these fit beside the 102 workers that a reload is still terminating.
 */
export const STARTING_MAX = 17;
const STARTING_MIN = 2;
/** One worker more starts at a time after each quick start, and one fewer after each slow one. */
export const QUICK_MS = 4_000;
export const SLOW_MS = 7_000;
/** A worker that has not connected within this time no longer delays the next. */
export const TURN_MS = 10_000;

/** What a worker finds when its turn begins. */
export interface Beginning {
  /** The number of workers that have their links. */
  expectedLinks: number;
  /** The ids of those, and of the workers that are still starting. */
  earlier: number[];
}

/** A worker's place in the queue. */
export interface Turn {
  /** The worker's id on the ring's common channel. */
  readonly id: number;
  /** The worker has its links. */
  onLinked(): void;
  /** The worker has ended, or is no longer wanted. */
  leave(): void;
  /** Resolves when the worker may start or has left. */
  begun: Promise<Beginning>;
}

export class StartQueue {
  /** Each node has at most one entry in these. */
  readonly #waiting = new Map<Turn, (beginning: Beginning) => void>();
  readonly #starting = new Map<Turn, { since: number; timer: ReturnType<typeof setTimeout> }>();
  readonly #linked = new Set<Turn>();
  #limit = STARTING_MAX;

  /** Whether a worker waits for its turn, or for its links. */
  get isBusy(): boolean {
    return this.#starting.size > 0;
  }

  enter(id: number): Turn {
    let begin: (beginning: Beginning) => void = () => {};
    const turn: Turn = {
      id,
      begun: new Promise((resolve) => {
        begin = resolve;
      }),
      onLinked: () => {
        this.#linked.add(turn);
        this.#adapt(turn);
        this.#end(turn);
      },
      leave: () => {
        begin({ expectedLinks: 0, earlier: [] });
        this.#waiting.delete(turn);
        this.#linked.delete(turn);
        this.#end(turn);
      },
    };
    this.#waiting.set(turn, begin);
    this.#admit();
    return turn;
  }

  #adapt(turn: Turn): void {
    const started = this.#starting.get(turn);
    if (!started) return;
    const ms = performance.now() - started.since;
    if (ms < QUICK_MS) this.#limit = Math.min(STARTING_MAX, this.#limit + 1);
    else if (ms > SLOW_MS) this.#limit = Math.max(STARTING_MIN, this.#limit - 1);
  }

  #end(turn: Turn): void {
    clearTimeout(this.#starting.get(turn)?.timer);
    this.#starting.delete(turn);
    this.#admit();
  }

  #admit(): void {
    for (const [turn, begin] of this.#waiting) {
      if (this.#starting.size >= this.#limit) return;
      this.#waiting.delete(turn);
      const earlier = [...this.#linked, ...this.#starting.keys()].map(({ id }) => id);
      const timer = setTimeout(() => {
        this.#adapt(turn);
        this.#end(turn);
      }, TURN_MS);
      this.#starting.set(turn, { since: performance.now(), timer });
      begin({ expectedLinks: this.#linked.size, earlier });
    }
  }
}
