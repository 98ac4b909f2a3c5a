/** Picks one request that a fault has affected, and keeps it for long enough to be followed. */

import type { Cut, SampledRequest } from '../../engine/types';
import type { RunView } from '../../state/run-store';

/** How long a request stays on the screen. */
export const FOLLOWED_MS = 3000;

export const isAffected = ({ outcome, is_read, fallbacks }: Omit<SampledRequest, 'age'>): boolean =>
  outcome !== 'current' || (!is_read && fallbacks.length > 0);

const separates = ({ from, to }: Cut, one: number, other: number): boolean =>
  (from.includes(one) && to.includes(other)) || (from.includes(other) && to.includes(one));

export const canReach = (run: RunView, from: number, to: number): boolean =>
  run.frame.nodeState(to) === 0 && !run.snap?.ring.cuts?.some((cut) => separates(cut, from, to));

/**
 * Returns the sampled requests that agree with the ring as it is now. They are drawn late, so one
 * from before a fault could seem to reach a dead node. And a request that fails at once hears from
 * no replica, but only those that it cannot reach are its cause.
 */
export const drawable = (run: RunView, sample: readonly SampledRequest[]): SampledRequest[] =>
  sample
    .filter((request) => isStillPossible(run, request))
    .map((it) => ({ ...it, unreached: it.unreached.filter((to) => !canReach(run, it.node, to)) }));

export const isStillPossible = (
  run: RunView,
  { node, replicas, fallbacks }: SampledRequest,
): boolean => [node, ...replicas, ...fallbacks].every((other) => canReach(run, node, other));

/** A hint that the coordinator keeps itself has no arrow, and its envelope hides the start of others. */
const obscurity = (run: RunView, { node, fallbacks }: SampledRequest): number =>
  Number(fallbacks.includes(node)) + Math.sign(run.frame.nodeHints(node));

export class FollowedRequest {
  #request?: SampledRequest;
  #since_ms = 0;
  /** The affected requests that were sampled while this one was shown, by their ids. */
  readonly #waiting = new Map<string, SampledRequest>();
  /** A load, a rewind or another set of nodes makes all requests obsolete. */
  #context = '';

  /** `speed` is the run's time that passes in one unit of real time. */
  current(
    run: RunView,
    sample: readonly SampledRequest[],
    speed: number,
  ): SampledRequest | undefined {
    const [last, now, waiting] = [this.#request, run.snap?.now ?? 0, this.#waiting];
    const context = `${run.epoch} ${run.frame.nodes}`;
    const turns = (now - this.#since_ms) / (FOLLOWED_MS * Math.max(1, speed));
    const hasJumped = context !== this.#context || turns < 0 || turns > 2;
    if (hasJumped) waiting.clear();
    for (const request of sample.filter(isAffected)) waiting.set(request.id, request);
    if (last && !hasJumped && turns < 1 && isStillPossible(run, last)) return last;
    const choices = [...waiting.values()]
      .filter((request) => (hasJumped || request.id !== last?.id) && isStillPossible(run, request))
      .sort((one, other) => obscurity(run, one) - obscurity(run, other));
    waiting.clear();
    // Outcomes take turns, so that a rare one is seen too.
    this.#request = choices.find(({ outcome }) => outcome !== last?.outcome) ?? choices[0];
    [this.#since_ms, this.#context] = [now, context];
    return this.#request;
  }
}
