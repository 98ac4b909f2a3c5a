/**
 * Remembers that many nodes are starting. If they exhaust the memory, the browser ends the tab
 * without an event, and the next visit must not repeat that by itself.
 */

import type { StartProgress } from './start-progress';

/** A tab that starts more nodes than this leaves a mark. They need about 0.4 GB. */
export const UNMARKED_NODES_MAX = 24;

export type StartCounts = Pick<StartProgress, 'total' | 'running'>;

/** Thrown instead of starting a ring's nodes. */
export class UnfinishedStart extends Error {
  constructor(readonly counts: StartCounts) {
    super(
      `The last start of this ring has not finished: ${counts.running} of its ${counts.total} nodes had started.`,
    );
  }
}

export class StartMark {
  readonly #key: string;
  /** What this tab has stored, or '' if nothing. */
  #written = '';
  #isFinished = false;

  constructor(ring: string) {
    this.#key = `dynamo.starting.${ring}`;
  }

  /** Throws an `UnfinishedStart` if an earlier start has left its mark. */
  check(): void {
    const counts = this.#read();
    if (counts) throw new UnfinishedStart(counts);
  }

  /** Call it whenever the start may have progressed. */
  update({ total, running, isOver }: StartCounts & Pick<StartProgress, 'isOver'>): void {
    const isMarked = !isOver && !this.#isFinished && total > UNMARKED_NODES_MAX;
    const text = isMarked ? JSON.stringify({ total, running }) : '';
    if (text !== this.#written) this.#write(text);
  }

  /** All nodes have reported. They may still be connecting, but a script may now reload the page. */
  finish(): void {
    this.#isFinished = true;
    if (this.#written) this.clear();
  }

  clear(): void {
    this.#write('');
  }

  #read(): StartCounts | undefined {
    try {
      const { total, running } = JSON.parse(localStorage.getItem(this.#key) ?? '{}');
      return Number.isInteger(total) && Number.isInteger(running) ? { total, running } : undefined;
    } catch {
      return undefined;
    }
  }

  #write(text: string): void {
    this.#written = text;
    try {
      if (text) localStorage.setItem(this.#key, text);
      else localStorage.removeItem(this.#key);
    } catch {
      // Without storage, the next visit starts without asking.
    }
  }
}
