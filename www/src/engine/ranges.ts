/** The ranges of a real ring, as they are drawn. */

import type { Ring } from './types';

/** Joins neighbouring partitions of one owner. A node with one range then stands at its end. */
export function rangesOf({
  owners,
  ends,
  partitions,
}: Ring): { end: number; owner: number | null }[] {
  const all = owners.map((owner, i) => ({ owner, end: ends?.[i] ?? (i + 1) / partitions }));
  const ranges = all.filter(({ owner }, i) => owner !== all[(i + 1) % all.length]?.owner);
  return ranges.length > 0 ? ranges : all.slice(-1);
}
