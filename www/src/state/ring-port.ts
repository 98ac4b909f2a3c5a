/**
 * All that a screen needs of a ring: its cards, its table, its node menus, the shop and the picture
 * of gossip use nothing else. `ports/simulated` and `ports/real` implement it. A member is absent if
 * an engine cannot do it. Nodes are given by their names.
 */

import type { SentCounts } from '../../shared/links/traffic';
import type { Command } from '../engine/actions';
import type { ShownKey } from '../engine/protocol';
import type {
  Batches,
  ChangeReason,
  Heartbeat,
  OpKind,
  OpView,
  RangeRepair,
} from '../engine/types';
import type { Change, Direction, TokenChoice } from './board-steps';
import type { Exchange } from './detection';
import type { Fault, NodeCondition } from './faults';
import type { RingStatus } from './ring-status';
import type { RunView } from './run-store';
import type { GossipRecorder } from './shop/gossip';
import type { Offer, ShopSituation } from './shop/situation';
import type { UiState } from './ui-state';

export interface RingRequest {
  client?: string;
  kind: OpKind;
  key?: string;
  /** A result of `positionOf`, in place of the key. */
  key_at?: number;
  via?: string;
  /** R for a get, and otherwise W. By default, the ring's. */
  quorum?: number;
  value?: string;
  metadata?: Record<string, string>;
  /** The id of the earlier request whose versions a write supersedes. */
  context?: string;
  /** The id of the read that the same gesture has sent before. */
  continues?: string;
  /** Set if nobody watches its messages, so that it is neither slowed nor paused. */
  isDirect?: boolean;
}

/** What a client remembers of a request, however old that is. */
export type Receipt = Pick<OpView, 'id' | 'client' | 'kind' | 'key' | 'outcome' | 'versions'>;

export type RingExchange = Exchange & { id: number };

/** The newest heartbeat that one node has of another. */
export interface KnownHeartbeat extends Heartbeat {
  age_ms: number;
}

export type Pace =
  | { is: 'paused' | 'steady' | 'slowed' }
  /** The wait for suspicions. */
  | { is: 'sped-up'; factor: number };

/** Paces the requests that the visitor watches. */
export interface RingClock {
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

/** How a request has ended. Only a successful get has values. */
export interface RequestEnd {
  outcome: OpView['outcome'];
  values?: string[];
  /** For many keys' writes or reads: how many have failed. */
  failed?: number;
}

/** What has come out differently in a replay. A key has the values of its newest versions. */
export type Difference =
  | { is: 'request'; action: Command; before: RequestEnd; after: RequestEnd }
  | { is: 'key'; key: string; before: string[]; after: string[] };

export type HistoryReport =
  { is: Direction; change: Change } | { is: 'replay'; change: Change; differences: Difference[] };

/** A node's replica of a key, or its hint for another node, has changed other than by a write. */
export interface KeyChange {
  key: string;
  at_ms: number;
  node: string;
  hintFor?: string;
  /** `earlier` if no node has reported why. */
  reason: ChangeReason;
  /** The node that has sent the record. */
  peer?: string;
  isRemoved: boolean;
  /** Whether the node had lost its copy with its disk. */
  isRefill: boolean;
  /** What anti-entropy has sent of the key's range, if that is known. */
  range?: RangeRepair;
}

/** Needs a run that can be replayed. */
export interface RingHistory {
  /** What it has last done, until the next step. */
  readonly report: HistoryReport | undefined;
  /** The number of nodes with which the ring began. */
  readonly nMax: number;
  can(direction: Direction): boolean;
  go(direction: Direction): Promise<void>;
  /** Chooses the R or W of the next requests. */
  setQuorum(name: 'r' | 'w', size: number): void;
  /** Replays the actions with another N. */
  setN(n: number): Promise<void>;
  /** Absent if the ring has some other placement. */
  readonly tokens: TokenChoice | undefined;
  /** Replays the actions with other tokens. */
  setTokens(choice: TokenChoice): Promise<void>;
  /** Opens a new board. The earlier one stays. */
  startOver(nodes: number): Promise<void>;
}

/** What a node's host reports. A field is absent while the page does not know it. */
export interface NodeHost {
  /** For example "a worker in this tab". */
  place?: string;
  journalBytes?: number;
  /** Its messages to other nodes while a page has watched it. */
  sent?: SentCounts;
  /** How many of its keys and hints the snapshot does not list. */
  unlisted?: number;
}

/** What only some rings can do. */
export interface Abilities {
  cutOneWay?: boolean;
  setTraffic?: boolean;
  /** Whether it runs the command `reads`. */
  countReads?: boolean;
  /** Whether a node can come back without the page's help. */
  returnUnaided?: boolean;
  /** Virtual time, which can stand still and has an end. */
  clock?: {
    isPlaying(): boolean;
    hasEnded(): boolean;
    play(): void;
    pass(ms: number): Promise<void>;
  };
  /** Replaces the run by a new shop of this many nodes. The timeline keeps the way back. */
  openShopOf?(nodes: number): Promise<void>;
  /** Returns the offer to replay the run with the other placement of tokens, if there is one. */
  switchPlacement?(): Offer | undefined;
}

export interface RingPort {
  /** The store from which the ring is drawn. Its snapshot has the selected key and node. */
  readonly run: RunView;
  readonly ui: UiState;
  readonly clock: RingClock;
  readonly history?: RingHistory;
  /** Absent while the page sees the whole ring, and that can serve. */
  readonly status?: RingStatus;
  /** Absent if the run is not the visitor's own. */
  readonly startOver?: () => Promise<void>;

  // ── faults and membership ───────────────────────────────────────────────────────────────────

  /** The faults that a node's menu offers. */
  readonly faults: readonly Fault[];
  /** How many more nodes the page can start. Absent if there is no limit. */
  readonly room?: number;
  /** The side of the partition that a new node takes. Absent if it would connect the sides. */
  readonly sideOfNewNode?: readonly string[];
  /** Returns what the snapshot does not show of a node's condition. */
  conditionOf?(node: string): Partial<NodeCondition>;
  /** Asks before it removes a node, and again if the ring refuses. */
  confirmRemoval?(node: string): void;
  /** Call it while a kill is on offer, so that the node's last heartbeats are recorded. */
  expectKill?(node: string): void;
  /** Issues commands together, unless `obstacleTo` has an objection. It shows any error itself. */
  act(commands: readonly Command[]): Promise<void>;

  // ── keys ────────────────────────────────────────────────────────────────────────────────────

  /** The page's own requests, newest first. */
  readonly requests: readonly OpView[];
  /** Like `requests`, but with those that are too old for that list. */
  readonly receipts: readonly Receipt[];
  /** Stored keys that are not from those requests, newest first. */
  readonly otherKeys?: readonly string[];
  /** The argument of the latest `watch`. */
  readonly watched: readonly string[];
  /** Whether the nodes store keys that are not watched. */
  readonly hasUnwatchedKeys: boolean;
  /** The replicas of the watched keys before the latest join or removal. Absent until they are known. */
  readonly formerReplicas: ReadonlyMap<string, readonly string[]> | undefined;
  /** The address of the ring's keys in the HTTP API. */
  readonly keysAddress?: string;
  /** Turns a number that the visitor has typed into a position, on a ring that has numbers. */
  readonly positionOf?: (text: string) => Promise<number>;
  /** Resolves once the nodes have started, or have taken too long. Call it before a request. */
  untilStarted?(): Promise<void>;
  /** Selects a key, or none, and resolves once the snapshot has it. */
  show(key: string): Promise<void>;
  /** Names the keys that `viewOf` is to know besides the selected one. */
  watch(keys: readonly string[]): void;
  /** Returns a key's copies, once they are known as of the latest request. */
  viewOf(key: string): ShownKey | undefined;
  /** Returns the MD5 hash of a key that need not be watched, in hex. */
  hashOf?(key: string): string | undefined;
  replicasOf(key: string): Promise<string[]>;
  /** Resolves to the request's id once `requests` has it or, if it is direct, its outcome. */
  send(request: RingRequest): Promise<string>;

  /** The latest changes of the watched keys' copies, oldest first. */
  readonly copyChanges: readonly KeyChange[];
  /** Goes back to the moment before a repair by anti-entropy, and opens the Merkle view. */
  readonly showExchange?: (repair: KeyChange) => Promise<void>;

  // ── many keys ───────────────────────────────────────────────────────────────────────────────

  /** The progress of the commands `fill` and `reads`. */
  readonly batches: Batches | undefined;
  /** Whether the ring has so many keys that they are drawn as dots and bars. */
  readonly hasManyKeys: boolean;
  /** Returns how many keys a node stores, including deleted ones, or nothing if it has not said. */
  keysStoredOn(node: string): number | undefined;

  // ── nodes ───────────────────────────────────────────────────────────────────────────────────

  /** The exchanges of about the last round of gossip. */
  readonly exchanges: readonly RingExchange[];
  readonly gossip: GossipRecorder;
  /** The selected node's table of heartbeats, by node. Absent until it is known. */
  readonly heartbeats: ReadonlyMap<string, KnownHeartbeat> | undefined;
  /** That of the selected node. */
  readonly host?: NodeHost;
  /** On a ring with both transports, a number for each node. A BroadcastChannel connects equal ones. */
  readonly channels?: readonly number[];

  // ── the shop ────────────────────────────────────────────────────────────────────────────────

  readonly can: Abilities;
  /** Returns null until the ring's health is known. */
  situation(): ShopSituation | null;
  /** Returns what would end the present fault, the most obvious remedy first. */
  repairs(): Offer[];
  /** Returns offers that between them end every fault that the page can end. */
  undos(): Offer[];
  /** Brings back the shoppers that were stopped. */
  resumeTraffic(): void;
}
