/**
 * The one rule for when a what-if has come to rest. After each move, a copy of the run goes ahead,
 * and the what-if rests at the last change to what its picture shows: a key (`key.ts`), or else the
 * ring (`ring.ts`). Whatever is still open then waits for a fault to end, or lies beyond the look.
 */

import { ROUNDING_MS } from '../../engine/actions';
import type { SimCalls, Snapshot } from '../../engine/protocol';
import type { Learning, RunAction, RunSettings, Version } from '../../engine/types';

/** How far a copy of the run goes ahead. */
export const AHEAD_MS = 60_000;

/** What a look ahead reads of the page's run. */
export interface Run {
  frame: { now: number; until: number; nextEvent: number; nodes: number };
  snap: Snapshot | null;
  settings: RunSettings;
  /** The actions of the whole script. */
  scheduled: readonly RunAction[];
  nodeName(index: number): string;
  nodeIndex(name: string): number;
}

export interface Engine {
  ask<K extends 'beat' | 'peek' | 'replay'>(
    call: K,
    args: SimCalls[K]['in'],
  ): Promise<SimCalls[K]['out']>;
}

export type Mechanism = 'handoff' | 'read_repair' | 'anti_entropy' | 'transfer';

/** A replica has received what it lacked. Nodes are given by their names. */
export interface Recovery {
  mechanism: Mechanism;
  to: string;
  /** Absent if the run's event names no sender. */
  from?: string;
  /** Whether it has taken the copy from a hint of its own, whose replica it has replaced. */
  isFromOwnHint?: boolean;
  /** Whether it had no copy of the key before. */
  wasEmpty: boolean;
  /** Whether all that it has brought is superseded once the picture is at rest. */
  isSuperseded?: boolean;
  at_ms: number;
}

/** A replica that still lacks a version once the picture is at rest. Each sibling has its own. */
export interface Gap {
  replica: string;
  version: Version;
  /** Whether it has no copy of the key at all. */
  isEmpty: boolean;
  /** The nodes that store the version for themselves. */
  sources: string[];
  /** The nodes that keep it as a hint for this replica. */
  hinted: string[];
}

/** A join or a removal that the picture shows. */
export interface MembershipChange {
  kind: 'join' | 'leave';
  node: string;
  at_ms: number;
  learnings: Learning[];
  /** The other running nodes whose membership has the change, once the ring is at rest. */
  informed: string[];
}

/** A node has begun to suspect another, or has stopped. */
export type Belief = Pick<Learning, 'node' | 'kind' | 'at_ms'> & Partial<Pick<Learning, 'by'>>;

export interface RingOutlook {
  change?: MembershipChange;
  /** Whether the picture follows the news of that change, and not the keys that it moves. */
  isAboutNews: boolean;
  /** Set if the node of that change, a join, was asked to leave too early. */
  isRemovalIgnored: boolean;
  /** How the others have noticed the fault of the visitor's node, or its end: one entry for each. */
  noticed: Belief[];
  /** The replicas of each key, also of those that are lost, or yet to be written. Absent if the ring has too many keys. */
  replicas?: Map<string, string[]>;
  /** When something in the picture changes, in order. */
  moments: number[];
}

export interface Outlook {
  /** When the move was made. */
  from_ms: number;
  rest_ms: number;
  recoveries: Recovery[];
  /** The hints that their holders have dropped, because the replica has the version. */
  spentHints: { holder: string; owner: string }[];
  /** The hints that the move has erased. */
  lostHints: { holder: string; owner: string }[];
  gaps: Gap[];
  settings: Pick<RunSettings, 'anti_entropy' | 'read_repair' | 'write_buffer'>;
  /** Set if the picture follows no key. */
  ring?: RingOutlook;
}

export const isAtRest = ({ rest_ms }: Outlook, now_ms: number): boolean =>
  now_ms >= rest_ms - ROUNDING_MS;
