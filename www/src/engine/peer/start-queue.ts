/**
 * Starts a tab's workers a few at a time. Each shakes hands with all the others. If a hundred do
 * that at once, their handshakes time out and are repeated, which a slow device never catches up on.
 */

/**
 * The most handshakes that may be under way. A ring of up to 17 nodes starts all at once.
 * Chromium has room for about 124 wasm instances in a process, so these 17 also fit beside the 102
 * workers that a reload is still terminating.
 */
export const HANDSHAKES_MAX = 300;
/** A worker that has not connected within this time no longer delays the next. */
export const TURN_MS = 10_000;

/** A worker's place in the queue. */
export interface Turn {
  /** The worker has its links. */
  onLinked(): void;
  /** The worker has ended, or is no longer wanted. */
  leave(): void;
  /** Resolves when the worker may start or has left, with the number of links to expect. */
  begun: Promise<number>;
}

export class StartQueue {
  /** Each node has at most one entry in these. */
  readonly #waiting = new Map<Turn, (links: number) => void>();
  readonly #starting = new Map<Turn, ReturnType<typeof setTimeout>>();
  readonly #linked = new Set<Turn>();

  /** `elsewhere` counts the nodes that may run in the browser's other windows. */
  constructor(private readonly elsewhere: () => number = () => 0) {}

  enter(): Turn {
    let begin: (links: number) => void = () => {};
    const turn: Turn = {
      begun: new Promise((resolve) => {
        begin = resolve;
      }),
      onLinked: () => {
        this.#linked.add(turn);
        this.#end(turn);
      },
      leave: () => {
        begin(0);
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
      if (starting > 1 && starting * nodes > HANDSHAKES_MAX) return;
      this.#waiting.delete(turn);
      this.#starting.set(
        turn,
        setTimeout(() => this.#end(turn), TURN_MS),
      );
      begin(this.#linked.size);
    }
  }
}
