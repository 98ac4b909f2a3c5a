/** Knows whether more than one observer is watching a node. */

/** An observer that is watching polls more often than this. */
const WATCHING_MS = 3_000;

export class Watchers {
  /** The observer that was heard last, and when another was heard before it. */
  #heard = { by: -1, at: -Infinity, byOtherAt: -Infinity };

  hear(observer: number): void {
    const { by, at, byOtherAt } = this.#heard;
    this.#heard = { by: observer, at: Date.now(), byOtherAt: by === observer ? byOtherAt : at };
  }

  hasOtherThan(observer: number): boolean {
    const { by, at, byOtherAt } = this.#heard;
    return Date.now() < (by === observer ? byOtherAt : at) + WATCHING_MS;
  }
}
