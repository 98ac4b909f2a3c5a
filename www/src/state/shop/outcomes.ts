/** Sums and shares of the outcomes of requests. */

import type { OutcomeCounts, Outcomes } from '../../engine/types';

export interface Share {
  part: number;
  whole: number;
}

export const sumOf = (counts: OutcomeCounts): number =>
  counts.current + counts.siblings + counts.stale + counts.missing + counts.failed;

export const answeredReads = ({ reads }: Outcomes): number => sumOf(reads) - reads.failed;

export const failedRequests = ({ reads, writes }: Outcomes): Share => ({
  part: reads.failed + writes.failed,
  whole: sumOf(reads) + writes.acknowledged + writes.failed,
});

/** The reads that lack a write which some node still stores. A lost write counts once, as a loss. */
export const staleReads = (outcomes: Outcomes): Share => ({
  part: outcomes.reads_lacking_stored_write,
  whole: answeredReads(outcomes),
});

export const readsWithSiblings = (outcomes: Outcomes): Share => ({
  part: outcomes.reads.siblings,
  whole: answeredReads(outcomes),
});

/** Only none is 0%, and only all is 100%. */
export function percent({ part, whole }: Share): string {
  if (whole === 0) return '–';
  const exact = (100 * part) / whole;
  if (part > 0 && exact < 1) return '<1%';
  return part < whole && exact > 99 ? '>99%' : `${Math.round(exact)}%`;
}

export function wholeMs(ms: number | undefined): string {
  if (ms === undefined) return '–';
  return ms < 1 ? '<1' : `${Math.round(ms)}`;
}

export const latencyText = (ms: number): string => `${wholeMs(ms)} ms`;

export const failedChanges = ({ changes }: Outcomes): Share => ({
  part: changes.failed,
  whole: changes.failed + changes.acknowledged,
});

/** A shopper whose read fails sends no write, but has asked for it. */
export function servedRequests(outcomes: Outcomes): Share {
  const { part, whole } = failedRequests(outcomes);
  return { part: whole - part, whole: whole + outcomes.changes.failed - outcomes.writes.failed };
}
