/** Compares a history with the final read, and explains what became of each write. */

import type { History, Write } from './history.ts';

export interface Figures {
  acknowledged: number;
  /** Acknowledged writes that the final read lacks. Null without a final read. */
  lost: number | null;
  /** Definite failures. */
  failed: number;
  /** Definite failures that the final read has all the same. Null without a final read. */
  failedButPresent: number | null;
  unknown: number;
  notSent: number;
  /** The share of the writes that were due that was acknowledged. Null if there were none. */
  availability: number | null;
  /** Of the acknowledged writes, each with its read. Null if there were none. */
  latencyMs: { median: number; p99: number; max: number } | null;
}

/** What became of a write. Until the final read, that is its outcome. */
export type Fate = Write['outcome'] | 'kept' | 'lost' | 'failed but present';

/** The numbers that the final read returned, or null if there was none. */
export type Found = ReadonlySet<number> | null;

export function fateOf({ outcome, number }: Write, found: Found): Fate {
  if (!found) return outcome;
  if (outcome === 'acknowledged') return found.has(number) ? 'kept' : 'lost';
  return outcome === 'failed' && found.has(number) ? 'failed but present' : outcome;
}

export function figuresOf(
  { writes, notSent }: Pick<History, 'writes' | 'notSent'>,
  found: Found,
): Figures {
  const withOutcome = (wanted: Write['outcome']): Write[] =>
    writes.filter(({ outcome }) => outcome === wanted);
  const count = (fate: Fate): number | null =>
    found && writes.filter((write) => fateOf(write, found) === fate).length;
  const latencies = withOutcome('acknowledged').map(({ latencyMs }) => latencyMs);
  latencies.sort((a, b) => a - b);
  const at = (share: number): number => latencies[Math.ceil(share * latencies.length) - 1] ?? 0;
  const due = writes.length - withOutcome('pending').length + notSent;
  return {
    acknowledged: latencies.length,
    lost: count('lost'),
    failed: withOutcome('failed').length,
    failedButPresent: count('failed but present'),
    unknown: withOutcome('unknown').length,
    notSent,
    availability: due > 0 ? latencies.length / due : null,
    latencyMs: latencies.length > 0 ? { median: at(0.5), p99: at(0.99), max: at(1) } : null,
  };
}

export interface Failure {
  outcome: 'failed' | 'unknown';
  reason: string;
  count: number;
}

/** Counts the writes that were not acknowledged by their reason, the most frequent first. */
export function failuresOf(writes: readonly Write[]): Failure[] {
  const failures = new Map<string, Failure>();
  for (const { outcome, error: reason = 'no reason given' } of writes) {
    if (outcome !== 'failed' && outcome !== 'unknown') continue;
    const failure = failures.get(outcome + reason) ?? { outcome, reason, count: 0 };
    failures.set(outcome + reason, { ...failure, count: failure.count + 1 });
  }
  return [...failures.values()].sort((a, b) => b.count - a.count);
}

export interface Replacement {
  /** The last write whose set had the lost number. It may be the lost write itself. */
  last: Write;
  /** The next write by timestamp. Its client had not read the number. */
  by: Write;
}

/**
 * Returns how a write was lost under last write wins, or nothing if the history does not show that:
 * a write without a response has no known timestamp, and the nodes break ties by their ids.
 */
export function replacementOf(writes: readonly Write[], lost: Write): Replacement | undefined {
  const timeOf = ({ receipt, sentAt }: Write): number => receipt?.timestamp_ms ?? sentAt;
  const sent = writes.filter(({ key, outcome }) => key === lost.key && outcome !== 'failed');
  const carriers = new Set([lost.number]);
  // A write is sent after the writes that it read, although it may have begun before them.
  for (let size = 0; size < carriers.size;) {
    size = carriers.size;
    for (const { number, parents } of sent) {
      if (parents?.some((parent) => carriers.has(parent))) carriers.add(number);
    }
  }
  const byTime = sent.sort((a, b) => timeOf(a) - timeOf(b));
  const at = byTime.findLastIndex(({ number }) => carriers.has(number));
  const [before, last, by] = [byTime[at - 1], byTime[at], byTime[at + 1]];
  if (!last?.receipt || !by?.receipt) return undefined;
  const isTied = [before, by].some((other) => other && timeOf(other) === timeOf(last));
  return isTied ? undefined : { last, by };
}
