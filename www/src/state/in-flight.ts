/** The one definition of a request in flight. */

import type { OpView } from '../engine/types';

/** `shown_until_ms` is set if a request was held, or its responses have no times. */
export type ShownRequest = OpView & { shown_until_ms?: number };

/** A request is in flight until its answer. A saved write stays so until N nodes have acknowledged it. */
export function isInFlight(
  { kind, outcome, started_ms, latency_ms = Infinity, answers, shown_until_ms }: ShownRequest,
  at_ms: number,
  ring: { n: number; request_timeout_ms: number },
): boolean {
  if (shown_until_ms !== undefined) return at_ms <= shown_until_ms;
  if (at_ms <= started_ms + latency_ms) return true;
  const acknowledged = answers.filter((answer) => answer.at_ms < at_ms).length;
  const isReplicating = kind !== 'get' && outcome === 'ok' && acknowledged < ring.n;
  return isReplicating && at_ms < started_ms + ring.request_timeout_ms;
}
