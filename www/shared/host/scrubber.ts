/** Reads a running node's journal at a bounded pace, so that the node can check and repair it. */

import type { Peer } from '../peer.ts';

/** The most that is checked between two pauses. */
export const SCRUB_BYTES = 256 << 10;
const PAUSE_MS = 250;
const REST_MS = 10_000;

export type Chunks = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

export interface JournalReader {
  /** Reads the journal from its beginning, and ends early where the medium is unreadable. */
  chunks?(): Chunks;
  /** The time between two passes, if reads are expensive. */
  scrubRestMs?: number;
}

export interface ScrubberOptions {
  journal: JournalReader;
  /** Calls the node and schedules its next turn. */
  call<T>(work: (peer: Peer) => T): T;
  log(line: string): void;
}

export class Scrubber {
  readonly #options: ScrubberOptions;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isStopped = false;
  #hasFailed = false;

  constructor(options: ScrubberOptions) {
    this.#options = options;
    if (options.journal.chunks) void this.#run();
  }

  /** Makes no further call to the node. */
  stop(): void {
    this.#isStopped = true;
    if (this.#timer) clearTimeout(this.#timer);
  }

  async #run(): Promise<void> {
    const { journal, call, log } = this.#options;
    while (!this.#isStopped) {
      await this.#pause(journal.scrubRestMs ?? REST_MS);
      try {
        if (!call((peer) => peer.beginScrub())) continue;
        await this.#pass(journal.chunks?.() ?? []);
        this.#hasFailed = false;
      } catch (error) {
        if (!this.#hasFailed && !this.#isStopped) log(`the journal cannot be checked: ${error}`);
        this.#hasFailed = true;
      }
    }
  }

  async #pass(chunks: Chunks): Promise<void> {
    let allowance = SCRUB_BYTES;
    for await (const chunk of chunks) {
      for (let at = 0; at < chunk.length;) {
        const part = chunk.subarray(at, at + allowance);
        if (!this.#check(part)) return;
        at += part.length;
        allowance -= part.length;
        if (allowance > 0) continue;
        await this.#pause(PAUSE_MS);
        allowance = SCRUB_BYTES;
      }
    }
    this.#check(new Uint8Array());
  }

  /** Returns whether the pass goes on. */
  #check(part: Uint8Array): boolean {
    const { call, log } = this.#options;
    if (this.#isStopped) return false;
    return call((peer) => {
      if (peer.scrub(part)) return true;
      const damage = peer.statusDetails().journal_damage;
      if (damage && !damage.is_repaired) {
        log(`the journal is damaged at byte ${damage.at}: the node rewrites it from memory`);
      }
      return false;
    });
  }

  #pause(ms: number): Promise<void> {
    return new Promise((resolve) => {
      this.#timer = setTimeout(resolve, ms);
    });
  }
}
