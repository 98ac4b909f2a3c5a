/** What the History view states about a history. `words.ts` turns each statement into text. */

import type { History, HistoryCounts, HistoryRequest } from '../../engine/types';

export type Guarantee = keyof HistoryCounts;

export type Verdict = { guarantee: Guarantee } & (
  | { status: 'met' }
  | { status: 'broken' | 'not checked'; reads: number }
);

/** A write whose outcome does not tell whether, or how often, it takes effect. */
export interface UncertainWrite {
  reason: 'timed out' | 'sent again';
  write: HistoryRequest;
}

export function verdictOn(history: History, guarantee: Guarantee): Verdict {
  const [broken, unchecked] = [history.broken[guarantee], history.unchecked[guarantee]];
  if (broken) return { guarantee, status: 'broken', reads: broken };
  const isUndecided = guarantee === 'linearizability' && history.undecided !== null;
  if (unchecked || isUndecided) return { guarantee, status: 'not checked', reads: unchecked };
  return { guarantee, status: 'met' };
}

/** Returns the verdicts on the guarantees below linearizability that apply to the history. */
export function weakerVerdicts(history: History): Verdict[] {
  const sessions: Guarantee[] = history.has_sessions ? ['read_your_writes', 'monotonic_reads'] : [];
  return ['acknowledged_writes' as const, ...sessions].map((one) => verdictOn(history, one));
}

export function uncertaintyOf(write: HistoryRequest): UncertainWrite | undefined {
  if (write.resent) return { reason: 'sent again', write };
  const hasTimedOut = write.kind !== 'get' && write.outcome === 'timeout';
  return hasTimedOut ? { reason: 'timed out', write } : undefined;
}

/**
 * Returns the uncertain write to explain: the selected one, or one whose version the selected read
 * returned. Otherwise it is the latest, unless a violation is being explained.
 */
export function writeToExplain(
  { requests }: History,
  selected?: HistoryRequest,
): UncertainWrite | undefined {
  const all = requests.flatMap((request) => uncertaintyOf(request) ?? []);
  if (selected && selected.kind !== 'get') return uncertaintyOf(selected);
  const wasReturned = ({ write }: UncertainWrite): boolean =>
    write.versions.some((id) => selected?.versions.includes(id));
  return all.findLast(wasReturned) ?? (selected?.violation ? undefined : all.at(-1));
}
