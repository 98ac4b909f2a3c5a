/** Recognises a story's requests in a fork, where they may have other numbers and times. */

import type { KeyTrace, TracedRequest } from '../../engine/types';
import type { Followed, Step } from './story';

const sourceTimeOf = ({ requests }: KeyTrace, { context_of }: TracedRequest) =>
  requests.find(({ op }) => op === context_of)?.started_ms;

/** Returns those requests of the real run's trace that some steps picture. */
export function followedIn(trace: KeyTrace, steps: readonly Step[]): Followed[] {
  const ops = steps.flatMap(({ spotlight, request }) => [spotlight.op, request?.op]);
  return trace.requests
    .filter(({ op }) => ops.includes(op))
    .map((request) => ({
      is_read: request.is_read,
      started_ms: request.started_ms,
      source_ms: sourceTimeOf(trace, request),
    }));
}

/** Returns the followed requests that happen in a trace, in the order in which they begin. */
export function requestsIn(trace: KeyTrace, followed: readonly Followed[]): TracedRequest[] {
  const isFollowed = (request: TracedRequest): boolean =>
    followed.some(
      ({ is_read, started_ms, source_ms }) =>
        is_read === request.is_read &&
        (started_ms === request.started_ms ||
          (source_ms !== undefined && source_ms === sourceTimeOf(trace, request))),
    );
  return trace.requests.filter(isFollowed).sort((one, other) => one.started_ms - other.started_ms);
}
