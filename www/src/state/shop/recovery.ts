/** What the page shows of a recovery, and at what pace. The simulator and the live ring share it. */

import { emptiedNodes } from '../../engine/actions';
import type { RecoveryWork } from '../../engine/types';
import type { Situation } from './situation';

/** Records that are drawn on their way. They are delivered at `to_ms`. */
export interface Flight {
  work: RecoveryWork;
  from: number;
  to: number;
  count: number;
  from_ms: number;
  to_ms: number;
}

/** The records that a node has gained: since it lost its disk, or with new ranges. */
export interface Gain {
  kind: 'refill' | 'range';
  node: number;
  count: number;
  /** How full the node is, if that is known. */
  share?: number;
}

export interface RecoveryScene {
  flights: Flight[];
  gains: Gain[];
  /** The ranges that have been sent to a new replica, as fractions of the circle. */
  ranges: [from: number, to: number][];
  /** Whether the first hint has yet to leave its holder. */
  isBeforeHandoff: boolean;
  /** Set if the flights are drawn after their delivery, so that no holder still counts them. */
  isLate?: boolean;
  /** Returns the time of this animation frame. The counts are those of the latest report. */
  clock(): number;
}

export interface RecoveryPlayer {
  /** Set while the picture is slowed or replayed. The note says so. */
  readonly showing: { note: string; isReplay: boolean } | undefined;
  readonly canReplay: boolean;
  /** Whether a recovery is under way whose time can be passed. Real time cannot. */
  readonly canSkip?: boolean;
  scene(): RecoveryScene | undefined;
  /** Plays the latest recovery from its start, and then returns to the present. */
  replay(): Promise<void>;
  /** Returns to the present, at the usual speed. */
  leave(): Promise<void>;
  /** Like `leave`, but passes the rest of the recovery. */
  skip(): Promise<void>;
  /** Issues a command of the visitor's, and slows the recovery that it begins. */
  watch?(issue: () => Promise<string>): Promise<string>;
}

/** A recovery of this length is slow enough to watch. */
export const WATCHABLE_MS = 5000;
/** How long the two rings of a partition take to move apart, or together. */
export const MERGE_MS = 600;
const ON_SCREEN_MS = 7000;

/** Returns the whole factor that stretches a recovery to between five and ten seconds. */
export const slowdownOf = (duration_ms: number): number =>
  duration_ms >= WATCHABLE_MS ? 1 : Math.max(2, Math.round(ON_SCREEN_MS / duration_ms));

/** Returns when the latest recovery began and ended, once it has. Another fault may still last. */
export function periodOf(report: Situation['report']): [number, number] | undefined {
  const { recovery, partial_recovery: partial } = report;
  const latest = recovery?.is_passing ? recovery.previous : recovery;
  const hasFault = latest?.recovery_ms === null;
  const from = (hasFault ? partial?.from_ms : latest?.recovery_ms) ?? null;
  const to = (hasFault ? partial?.to_ms : latest?.ended_ms) ?? null;
  return from !== null && to !== null && from < to ? [from, to] : undefined;
}

/** Returns whether a recovery is under way that will end by itself. Another fault may still last. */
export function isCatchingUp({ recovery, partial_recovery, health }: Situation['report']): boolean {
  if (!recovery || recovery.is_passing || recovery.ended_ms !== null) return false;
  return recovery.recovery_ms === null
    ? partial_recovery?.to_ms === null
    : health.status === 'recovering';
}

/** `stored` returns the number of a node's keys, and `transferred` those that came with ranges. */
export function gainsOf(
  { incident, report, running, name }: Situation,
  stored: (node: number) => number,
  transferred: (node: number) => number,
): Gain[] {
  const causes = incident?.causes ?? [];
  const erased = emptiedNodes(causes);
  const { hinted, under_replicated } = report.health.keys;
  return running.flatMap((node): Gain | [] => {
    if (!erased.includes(name(node)))
      return transferred(node) > 0 ? { kind: 'range', node, count: transferred(node) } : [];
    // With another fault, a key may be short of another node's replica.
    const isAlone = causes.every(({ nodes, others }) => nodes[0] === name(node) && !others[0]);
    const count = stored(node);
    const share = isAlone ? count / Math.max(1, count + hinted + under_replicated) : undefined;
    return { kind: 'refill', node, count, share };
  });
}
