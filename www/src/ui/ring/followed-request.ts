/** Picks one request that a fault has affected, and keeps it for long enough to be followed. */

import type { Cut, SampledRequest } from '../../engine/types';
import type { RunView } from '../../state/run-store';

/** How long a request stays on the screen. */
export const FOLLOWED_MS = 3000;

export const isAffected = ({ outcome, is_read, fallbacks }: Omit<SampledRequest, 'age'>): boolean =>
  outcome !== 'current' || (!is_read && fallbacks.length > 0);

const separates = ({ from, to }: Cut, one: number, other: number): boolean =>
  (from.includes(one) && to.includes(other)) || (from.includes(other) && to.includes(one));

/** Requests are drawn late, so one from before a fault could seem to reach a dead node. */
export function isStillPossible(
  run: RunView,
  { node, replicas, fallbacks }: SampledRequest,
): boolean {
  const cuts = run.snap?.ring.cuts ?? [];
  return [node, ...replicas, ...fallbacks].every(
    (other) => run.frame.nodeState(other) === 0 && !cuts.some((cut) => separates(cut, node, other)),
  );
}

/** A hint that the coordinator keeps itself has no arrow, and its envelope hides the start of others. */
const obscurity = (run: RunView, { node, fallbacks }: SampledRequest): number =>
  Number(fallbacks.includes(node)) + Math.sign(run.frame.nodeHints(node));

export class FollowedRequest {
  #request?: SampledRequest;
  #since_ms = 0;
  /** A load, a rewind or another set of nodes makes the request obsolete. */
  #context = '';

  /** `speed` is the run's time that passes in one unit of real time. */
  current(
    run: RunView,
    sample: readonly SampledRequest[],
    speed: number,
  ): SampledRequest | undefined {
    const [last, now] = [this.#request, run.snap?.now ?? 0];
    const context = `${run.epoch} ${run.frame.nodes}`;
    const isRecent =
      now >= this.#since_ms && now < this.#since_ms + FOLLOWED_MS * Math.max(1, speed);
    if (last && isRecent && context === this.#context && isStillPossible(run, last)) return last;
    const affected = sample
      .filter(isAffected)
      .sort((one, other) => obscurity(run, one) - obscurity(run, other));
    // Outcomes take turns, so that a rare one is seen too.
    this.#request = affected.find(({ outcome }) => outcome !== last?.outcome) ?? affected[0];
    [this.#since_ms, this.#context] = [now, context];
    return this.#request;
  }
}
