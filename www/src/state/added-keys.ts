/** The keys that **Add 120 keys** writes, and the reads of them. */

import type { Command } from '../engine/actions';
import type { BatchProgress } from '../engine/types';
import type { RingPort } from './ring-port';

export const ADDED_AT_ONCE = 120;
export const ADDED_MAX = 1200;
export const READS = 600;
const READS_MS = 10_000;

export const addedKey = (number: number): string => `cart:${number}`;

/** Returns 0 for any other key. */
export const numberOf = (key: string): number =>
  Number(/^cart:([1-9]\d{0,3})$/.exec(key)?.[1] ?? 0);

export const isUnderWay = (batch: BatchProgress | null | undefined): boolean =>
  Boolean(batch && batch.succeeded + batch.failed < batch.requests);

/** Returns the number of the last added key. Real nodes may have them from an earlier visit. */
export function addedSoFar({ batches, run }: Pick<RingPort, 'batches' | 'run'>): number {
  const blockOf = (key: string): number => Math.ceil(numberOf(key) / ADDED_AT_ONCE);
  const blocks = run.snap?.health?.keys.map(({ key }) => blockOf(key)) ?? [];
  let stored = 0;
  while (blocks.filter((block) => block === stored + 1).length > ADDED_AT_ONCE / 2) stored += 1;
  return Math.max(stored * ADDED_AT_ONCE, ...(batches?.fills.map(({ to }) => to) ?? []));
}

export const fillAfter = (last: number): Command => ({
  fill: { from: last + 1, to: Math.min(ADDED_MAX, last + ADDED_AT_ONCE) },
});

export const readsOf = (last: number, hot?: string): Command => ({
  reads: { from: 1, to: last, requests: READS, for_ms: READS_MS, hot },
});
