/** What simulated and real rings record for the picture of gossip. Nodes are given by their ids. */

import type { GossipFaults as Faults, GossipTrace, Heartbeat } from '../../engine/types';

export type { Absence, GossipEntry, GossipFaults as Faults } from '../../engine/types';

/** What the picture follows: a node's heartbeat in the present, or the replay of earlier news. */
export interface Topic {
  /** The node's name. Without one, the picture chooses. */
  about?: string;
  /** A `fault` begins at `from_ms`. A `failure` begins earlier, with the node's last heartbeat. */
  replay?: { kind: 'join' | 'leave' | 'fault' | 'failure'; from_ms: number };
  /** Set if the shop's traffic has been stopped for the picture, and returns when that closes. */
  resumesTraffic?: true;
}

/** The replay of a join or a removal. */
export type Change = Required<Pick<Topic, 'about' | 'replay'>>;

/** What has made the others suspect a node, in a ring without traffic. */
export interface Detection {
  about: string;
  /** How many suspicions an old heartbeat has begun, and how many a timeout. */
  old: number;
  timeouts: number;
  /** Whether the node has been down ever since. */
  isLasting: boolean;
}

/** One frame of a topic. A simulated ring can make it again. */
export interface Position {
  /** When the picture began to follow the topic. */
  from_ms: number;
  at_ms: number;
  phase: string;
  /** How many nodes have heard the news. */
  heard: number;
}

export interface GossipNode {
  id: number;
  name: string;
  zone: string;
  tint: number;
  /** On a ring with both transports, the nodes that share a BroadcastChannel have the same. */
  channel?: number;
  hasLeft?: boolean;
}

export interface Batch extends Omit<GossipTrace, 'opinions'> {
  /** Whether a simulated run has reached its time limit. */
  hasEnded?: boolean;
}

/** A simulated ring runs up to `to_ms`. A real one returns whatever has been reported. */
export type Recording = (to_ms: number) => Promise<Batch>;

export const isChange = ({ replay }: Topic): boolean =>
  replay?.kind === 'join' || replay?.kind === 'leave';

export const NO_HEARTBEAT: Heartbeat = { incarnation: 0, number: 0 };

export const isNewer = (one: Heartbeat, other: Heartbeat): boolean =>
  (one.incarnation - other.incarnation || one.number - other.number) > 0;

export const areSameFaults = (one: Faults | undefined, other: Faults): boolean =>
  JSON.stringify([one?.down, one?.cuts]) === JSON.stringify([other.down, other.cuts]);

/** Records what the nodes learn about one of them. */
export interface GossipRecorder {
  now(): number;
  /** Returns the members in their order on the ring, and those that have left. */
  nodes(): GossipNode[];
  /** Returns the latest join or removal, unless the page has learned of it before `since_ms`. */
  latestChange(since_ms?: number): Change | undefined;
  /** Returns the topic of the member that went down last, or of this one, while it is down. */
  latestFailure(about?: string): Topic | undefined;
  /** Starts to record what the nodes learn about one of them, in place of any other recording. */
  record(about: number, from_ms: number): Recording;
  /** Call it when the picture closes. */
  release(): void;
}
