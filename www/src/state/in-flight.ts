/** The one definition of a request in flight. */

import type { OpView } from '../engine/types';

/** A request is in flight until its answer. A saved write stays so until N nodes have acknowledged it. */
export function isInFlight(
  { kind, outcome, started_ms, latency_ms = Infinity, answers }: OpView,
  at_ms: number,
  ring: { n: number; request_timeout_ms: number },
): boolean {
  if (at_ms <= started_ms + latency_ms) return true;
  const acknowledged = answers.filter((answer) => answer.at_ms < at_ms).length;
  const isReplicating = kind !== 'get' && outcome === 'ok' && acknowledged < ring.n;
  return isReplicating && at_ms < started_ms + ring.request_timeout_ms;
}
