/**
 * All that the whiteboard needs of an engine. The cards, the table, the open node and the sentences
 * use nothing else, so they work on any ring that implements it. Nodes are given by their names.
 */

import type { SentCounts } from '../../shared/links/traffic';
import type { Command } from '../engine/actions';
import type { Heartbeat, KeyView, OpKind, OpView } from '../engine/types';
import type { Fault } from './faults';
import type { RunView } from './run-store';
import type { UiState } from './ui-state';

export interface BoardRequest {
  client?: string;
  kind: OpKind;
  key?: string;
  /** A result of `positionOf`, in place of the key. */
  key_at?: number;
  via?: string;
  /** R for a get, and otherwise W. */
  quorum: number;
  value?: string;
  metadata?: Record<string, string>;
  /** The id of the earlier request whose versions a write supersedes. */
  context?: string;
}

/** What a client remembers of a request, however old that is. */
export type Receipt = Pick<OpView, 'id' | 'client' | 'kind' | 'key' | 'outcome' | 'versions'>;

/** A key's copies. `unreported` has the indices of the real nodes that have not reported theirs. */
export type BoardKey = KeyView & { unreported?: number[] };

/** One node has begun a gossip exchange with another. */
export interface BoardExchange {
  id: number;
  from: string;
  to: string;
  age_ms: number;
}

/** The newest heartbeat that one node has of another. */
export interface KnownHeartbeat extends Heartbeat {
  age_ms: number;
}

export type Pace =
  | { is: 'paused' | 'steady' | 'slowed' }
  /** The wait for suspicions. */
  | { is: 'sped-up'; factor: number };

export interface BoardClock {
  readonly pace: Pace;
  /** Replaces the usual words for the pace. */
  readonly note?: string;
  /** The run's milliseconds that pass in one second on the screen. */
  readonly rate: number;
  /** Whether `nextHop` has anything to show. */
  readonly hasHop: boolean;
  pause(): Promise<void>;
  play(): void;
  /** Lets the messages in flight arrive, and leaves the clock paused. Absent if they cannot be held. */
  readonly nextHop?: () => Promise<void>;
  /** Goes to the end of a wait that is sped up, or of a held request. */
  skip?(): Promise<void>;
}

export type Shape = { n: number } | { nodes: number };

/** Needs a run that can be replayed. */
export interface BoardHistory {
  readonly canUndo: boolean;
  /** The largest N that `reshape` accepts. */
  readonly nMax: number;
  /** Deletes the last action or change of shape, and returns it. */
  undo(): Promise<Command | Shape | undefined>;
  /** Replays the actions on another ring. Returns those that it had to leave out. */
  reshape(shape: Shape): Promise<Command[]>;
}

/** What the host of a real node reports. A field is absent while the page does not know it. */
export interface NodeHost {
  /** For example "a worker in this tab". */
  place?: string;
  journalBytes?: number;
  /** Its messages to other nodes while a page has watched it. */
  sent?: SentCounts;
  /** How many of its keys and hints the snapshot does not list. */
  unlisted?: number;
}

/** What only real nodes have. */
export interface BoardHosts {
  /** The page adds no node to a ring of this size. */
  readonly nodesMax: number;
  /** Stored keys that are not from this page's requests, newest first. */
  readonly otherKeys: readonly string[];
  /** Whether the nodes store keys that are not watched. */
  readonly hasUnwatchedKeys: boolean;
  /** That of the selected node. */
  readonly host: NodeHost | undefined;
  /** On a ring with both transports, a number for each node. A BroadcastChannel connects equal ones. */
  readonly channels: readonly number[] | undefined;
  /** Whether a request was held or under way at a time. Real nodes do not date their responses. */
  isInFlight(request: OpView, at_ms: number): boolean;
}

export interface BoardEngine {
  /** The store from which the ring is drawn. Its snapshot has the selected key and node. */
  readonly run: RunView;
  readonly ui: UiState;
  readonly clock: BoardClock;
  readonly history?: BoardHistory;
  readonly hosts?: BoardHosts;
  /** The faults that a node's menu offers. */
  readonly faults: readonly Fault[];
  /** The clients' requests, newest first. */
  readonly receipts: readonly Receipt[];
  /** The exchanges of about the last round of gossip. */
  readonly exchanges: readonly BoardExchange[];
  /** The selected node's table of heartbeats, by node. Absent until it is known. */
  readonly heartbeats: ReadonlyMap<string, KnownHeartbeat> | undefined;
  /** The replicas of the watched keys before the latest join or removal. Absent until they are known. */
  readonly formerReplicas: ReadonlyMap<string, readonly string[]> | undefined;
  /** Names the keys that `viewOf` is to know. */
  watch(keys: readonly string[]): void;
  /** Returns a watched key's copies at the time of the snapshot, once they are known. */
  viewOf(key: string): BoardKey | undefined;
  /** Turns a number that the visitor has typed into a position. Absent if no key can be placed. */
  positionOf?(text: string): Promise<number>;
  /** Resolves to the request's id, once the snapshot has it. */
  send(request: BoardRequest): Promise<string>;
  /** Begins or ends faults, or adds or removes a node. */
  act(commands: readonly Command[]): Promise<void>;
  /** Absent if the run is not the visitor's own. */
  readonly startOver?: () => Promise<void>;
}
