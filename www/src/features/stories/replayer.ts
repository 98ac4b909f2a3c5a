/** Runs one replay at a time in the engine, and reports its progress. */

import type { Question } from '../../engine/protocol';
import type { ReplaySlot } from '../../engine/replays';
import type { Session } from '../../state/session';
import type { UiState } from '../../state/ui-state';

/** Ends the work of a replay that a later one has replaced. It has no message to show. */
export class Cancelled extends Error {}

/** A shorter replay shows no progress. */
const QUIET_MS = 300;

export class Replayer {
  #turn = 0;

  constructor(
    private readonly session: Pick<Session, 'ask'>,
    private readonly slot: ReplaySlot,
    private readonly onProgress: (progress: UiState['replay']) => void,
  ) {}

  cancel(): void {
    this.#turn += 1;
  }

  /** Runs a new replay up to a time, or without `start` continues the last one. */
  async run<Result>(start: Question | undefined, to_ms: number): Promise<Result> {
    const [session, slot] = [this.session, this.slot];
    const [turn, began] = [++this.#turn, performance.now()];
    let progress = await session.ask('replay', { slot, start, to_ms });
    const { from_ms } = progress;
    try {
      while (turn === this.#turn && progress.result === undefined) {
        if (performance.now() - began > QUIET_MS)
          this.onProgress({ from_ms, at_ms: progress.at_ms, to_ms });
        progress = await session.ask('replay', { slot, to_ms });
      }
    } finally {
      this.onProgress(null);
    }
    if (turn !== this.#turn) throw new Cancelled();
    return progress.result as Result;
  }
}
