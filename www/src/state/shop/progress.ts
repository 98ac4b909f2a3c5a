/** How far a ring has caught up: with its hints, its repairs and its transfers. */

import type { HealthReport } from '../../engine/types';

export interface Progress {
  kind: 'hints' | 'repair' | 'transfer';
  done: number;
  /** Null where real nodes cannot know it. */
  total: number | null;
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

/** Returns each kind of work that the latest recovery has had. Its figures are final once it ends. */
export function workOf(
  { recovery, health, rebalancing }: HealthReport,
  hasHandoff: boolean,
): Progress[] {
  if (!recovery) return [];
  const { hints_delivered, repairs, transferred, ended_ms } = recovery;
  const [hints, moving] = ended_ms === null ? [health.hints, health.outstanding.moving] : [0, 0];
  const work: Progress[] = [];
  if (transferred + moving > 0) {
    const { moved: done = transferred, waiting = 0 } = rebalancing ?? {};
    work.push({ kind: 'transfer', done, total: rebalancing || !moving ? done + waiting : null });
  }
  if (hasHandoff && hints_delivered + hints > 0) {
    work.push({ kind: 'hints', done: hints_delivered, total: hints_delivered + hints });
  }
  const { done, waiting, is_complete } = repairs;
  if (done + waiting > 0)
    work.push({ kind: 'repair', done, total: is_complete ? done + waiting : null });
  return work;
}

/** Returns the largest work that is unfinished, or else the largest. */
export function progressOf(report: HealthReport, hasHandoff: boolean): Progress | null {
  const size = ({ total }: Progress) => total ?? Number.MAX_SAFE_INTEGER;
  const work = workOf(report, hasHandoff).sort((one, other) => size(other) - size(one));
  return work.find(({ done, total }) => done !== total) ?? work[0] ?? null;
}
