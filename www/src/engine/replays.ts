/** Runs replays beside the main run, in slices, so that other calls are not kept waiting. */

import type { Replay } from '../../pkg/dynamo_playground.js';

/** Each has at most one replay. A new one replaces it. */
export type ReplaySlot = 'story' | 'history' | 'gossip' | 'recovery' | 'outlook';

export interface ReplayProgress {
  from_ms: number;
  at_ms: number;
  /** Absent until the replay is done. */
  result?: ReturnType<Replay['result']>;
}

const SLICE_EVENTS = 2000;
const BUDGET_MS = 40;

export class Replays {
  readonly #open = new Map<ReplaySlot, Replay | undefined>();

  start(slot: ReplaySlot, replay: Replay | undefined): void {
    const earlier = this.#open.get(slot);
    if (earlier) replay?.reuse(earlier);
    earlier?.free();
    this.#open.set(slot, replay);
  }

  clear(): void {
    for (const slot of this.#open.keys()) this.start(slot, undefined);
  }

  advance(slot: ReplaySlot, to_ms: number): ReplayProgress {
    const replay = this.#open.get(slot);
    if (!replay) return { from_ms: to_ms, at_ms: to_ms, result: null };
    const [from_ms, deadline] = [replay.now(), performance.now() + BUDGET_MS];
    while (!replay.advance(to_ms, SLICE_EVENTS)) {
      if (performance.now() > deadline) return { from_ms, at_ms: replay.now() };
    }
    return { from_ms, at_ms: to_ms, result: replay.result() };
  }
}
