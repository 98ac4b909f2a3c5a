/** What the page knows of a ring's health and of its latest incident. */

import type { HealthReport, Incident, LostWrite, RunAction } from '../../engine/types';
import type { Zone } from './zones';

export interface Situation {
  report: HealthReport;
  /** In a shop, the lost writes of a visitor's own keys. `report.lost` then has only the carts'. */
  ownLost?: LostWrite[];
  now: number;
  n: number;
  /** What people call a key. */
  noun: string;
  /** The actions so far. */
  actions: readonly RunAction[];
  /** The latest one, with those that share its recovery. It may have ended. */
  incident?: Incident;
  hasHandoff: boolean;
  /** Whether a kill can lose acknowledged writes. */
  hasWriteBuffer?: boolean;
  /** The nodes that are down, and whose disks are empty. */
  erased?: readonly string[];
  /** Whether the page shows the time of the run, so that a sentence can name a moment. */
  hasTimeline?: boolean;
  /** Whether the page knows every client's writes, and what stopped nodes store. */
  seesAllDisks?: boolean;
  /** Whether a removal waits for the last replica of a partition, as in a live ring. */
  isProduction?: boolean;
  /** The members that are up. */
  running: readonly number[];
  /** The groups of members that a network partition separates. Empty if it is only partial. */
  sides: readonly (readonly string[])[];
  /** The shop's data centres, by which sentences name their nodes. */
  zones?: readonly Zone[];
  /** A sentence for each fault that disturbs the ring without blocking it, such as a slow node. */
  impairments: readonly string[];
  name(node: number): string;
  /** What the nodes' reports leave open. Absent if nothing is. */
  gaps?: {
    /** The members that do not report. */
    silent: readonly string[];
    /** The members that are down because their window was closed. */
    closed?: readonly string[];
    /** Any other reason why the status may be unknown. */
    problem: string;
    isEstimate: boolean;
    /** The partitions whose keys are not counted, because no replica responds. */
    uncounted: number;
    /** Whether a member reports a key. The latest check may be older, or have skipped a held write. */
    hasKeys?: boolean;
  };
}

/** Moves the lost writes of a visitor's own keys out of a report, so that none counts as a cart. */
export function withOwnLosses(
  report: HealthReport,
  isOwn: (key: string) => boolean,
): Pick<Situation, 'report' | 'ownLost'> {
  const ownLost = report.lost.filter(({ key }) => isOwn(key));
  if (ownLost.length === 0) return { report };
  const lost = report.lost.filter((write) => !ownLost.includes(write));
  return { report: { ...report, lost }, ownLost };
}
