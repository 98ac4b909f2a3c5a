/**
 * Starts a tab's workers a few at a time. Each shakes hands with all the others. If a hundred do
 * that at once, their handshakes time out and are repeated, which a slow device never catches up on.
 */

/** The most handshakes that may be under way. */
export const HANDSHAKES_MAX = 900;
/**
 * The most workers that start at a time. Chromium has room for about 124 wasm instances in a
 * process, so these fit beside the 102 workers that a reload is still terminating.
 */
export const STARTING_MAX = 17;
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
  readonly #starting = new Map<Turn, ReturnType<typeof setTimeout>>();
  readonly #linked = new Set<Turn>();

  /** `elsewhere` counts the nodes that may run in the browser's other windows. */
  constructor(private readonly elsewhere: () => number = () => 0) {}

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

  #end(turn: Turn): void {
    clearTimeout(this.#starting.get(turn));
    this.#starting.delete(turn);
    this.#admit();
  }

  #admit(): void {
    for (const [turn, begin] of this.#waiting) {
      const starting = this.#starting.size + 1;
      const nodes = starting + this.#linked.size + this.elsewhere();
      if (starting > STARTING_MAX) return;
      if (starting > 1 && starting * nodes > HANDSHAKES_MAX) return;
      this.#waiting.delete(turn);
      const earlier = [...this.#linked, ...this.#starting.keys()].map(({ id }) => id);
      this.#starting.set(
        turn,
        setTimeout(() => this.#end(turn), TURN_MS),
      );
      begin({ expectedLinks: this.#linked.size, earlier });
    }
  }
}
