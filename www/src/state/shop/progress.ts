/** How far a ring has caught up: with its hints, its repairs and its transfers. */

import type { HealthReport } from '../../engine/types';

export interface Progress {
  kind: 'hints' | 'repair' | 'transfer';
  done: number;
  /** Null where real nodes cannot know it. */
  total: number | null;
  /** The hints among `total` that will never be delivered. */
  dropped?: number;
}

/** Returns what a kind of work counts, and what it does to that. `noun` is the word for a key. */
export const wordsOfWork = (kind: Progress['kind'], noun: string): readonly [string, string] =>
  (
    ({
      hints: ['hint', 'delivered'],
      repair: [noun, 'repaired'],
      transfer: ['replica', 'moved'],
    }) as const
  )[kind];

export const isFinished = ({ done, total, dropped = 0 }: Progress): boolean =>
  done + dropped === total;

/** Returns the latest recovery's hints for some nodes. */
export function hintsFor(
  { recovery }: HealthReport,
  isTarget: (node: number) => boolean = () => true,
): Progress & { total: number } {
  const own = recovery?.hints.filter(({ target }) => isTarget(target)) ?? [];
  const sum = (field: 'delivered' | 'waiting' | 'dropped') =>
    own.reduce((total, counts) => total + counts[field], 0);
  const done = sum('delivered');
  const dropped = sum('dropped');
  return { kind: 'hints', done, total: done + sum('waiting') + dropped, dropped };
}

/**
 * Returns each kind of work that the latest recovery has had. Its figures are final once it ends.
 * `isTarget` selects the nodes whose hints count.
 */
export function workOf(
  report: HealthReport,
  hasHandoff: boolean,
  isTarget?: (node: number) => boolean,
): Progress[] {
  const { recovery, health, rebalancing } = report;
  if (!recovery) return [];
  const { repairs, transferred, ended_ms } = recovery;
  const moving = ended_ms === null ? health.outstanding.moving : 0;
  const work: Progress[] = [];
  if (transferred + moving > 0) {
    const { moved = transferred, moved_earlier = 0, waiting = 0 } = rebalancing ?? {};
    const done = moved_earlier + moved;
    work.push({ kind: 'transfer', done, total: rebalancing || !moving ? done + waiting : null });
  }
  const hints = hintsFor(report, isTarget);
  if (hasHandoff && hints.total > 0) work.push(hints);
  const { done, waiting, is_complete } = repairs;
  if (done + waiting > 0)
    work.push({ kind: 'repair', done, total: is_complete ? done + waiting : null });
  return work;
}

/** Returns the largest work that is unfinished, or else the largest. */
export function progressOf(report: HealthReport, hasHandoff: boolean): Progress | null {
  const size = ({ total }: Progress) => total ?? Number.MAX_SAFE_INTEGER;
  const work = workOf(report, hasHandoff).sort((one, other) => size(other) - size(one));
  return work.find((one) => !isFinished(one)) ?? work[0] ?? null;
}
