/** What the page knows of a ring's health and of its latest incident. */

import type {
  HealthReport,
  Incident,
  LostWrite,
  Ring,
  RunAction,
  RunSettings,
} from '../../engine/types';
import type { RingNews } from './news';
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
  /** Absent unless the shop's ring is on the stage. */
  news?: RingNews;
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

export interface Offer {
  label: string;
  act(): unknown;
  /** A node that it kills. */
  kills?: string;
}

/** The shop's one sentence, and its main button. */
export interface Prompt {
  text: string;
  /** Absent while the ring recovers by itself. */
  offer?: Offer;
  /** The button's label without an offer. */
  waiting?: string;
  /** They stand beside the main button, and end the faults that it does not. */
  undos?: Offer[];
  /** Declines the offer. */
  skip?(): void;
  /** Replaces the menu of tasks. */
  aside?: unknown;
  /** Set if it only says that the shop is idle. This short form follows a recovery's verdict. */
  idleNote?: string;
}

/** The next step toward a fault that the user causes outside the page. */
export interface PowerCut extends Prompt {
  /** Whether the user has prepared it, and has begun nothing else since. */
  isUnderway: boolean;
}

export interface ShopSituation extends Situation {
  ring: Ring;
  /** The nodes that have crashed. A paused node is down, but is not among them. */
  crashed: readonly string[];
  settings: Pick<RunSettings, 'failure_detection' | 'load_shedding'>;
  /** The node whose removal was the latest change of membership, and who has taken its ranges. */
  takeover?: { from: string; by: readonly string[] };
  /** The number of each node's colour, if that is not its index. */
  tints?: readonly number[];
  /** How many more nodes a real ring can take. */
  room?: number;
  /** The real nodes that this page may neither kill nor cut off. */
  refusingFaults?: readonly string[];
  /** The ways in which real nodes can lose their power: a window closes, or a server stops. */
  powerCuts?: { window?: PowerCut; server?: PowerCut };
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
