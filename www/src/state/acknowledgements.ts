/** Which responses to a request count toward its quorum. */

import type { Answer, OpView } from '../engine/types';

/**
 * Leaves out the responses to a first coordinator that another has replaced. A coordinator
 * acknowledges its own copy before any other node does.
 */
export function acknowledgementsOf(op: OpView): Answer[] {
  const { kind, answers, coordinator, started_ms, latency_ms = Infinity } = op;
  const own = answers.findLastIndex(
    ({ node, at_ms }) => node === coordinator && at_ms < started_ms + latency_ms,
  );
  const isForwarded = kind !== 'get' && coordinator !== op.via;
  return isForwarded && own > 0 ? answers.slice(own) : answers;
}

/** Returns the responses that fill the request's R or W. Only a sloppy quorum counts fallback nodes. */
export function countedAnswersOf(op: OpView, isSloppy: boolean): Answer[] {
  const deadline = op.outcome === 'ok' ? Infinity : op.started_ms + (op.latency_ms ?? Infinity);
  return acknowledgementsOf(op)
    .filter(({ stands_in_for, at_ms }) => (isSloppy || !stands_in_for) && at_ms <= deadline)
    .slice(0, op.need);
}
