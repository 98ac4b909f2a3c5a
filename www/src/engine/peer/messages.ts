/** The messages between a page and the worker of one of its nodes. */

import type { RingSettings } from '../../../shared/generated/api';
import type { FaultState } from '../../../shared/observer/faults';
import type { NodeZones } from '../../../shared/zones';
import type { RingLink } from '../link';
import type { PeerState } from '../types';
import type { Neighbours } from './channels';
import type { HoldBreak, HoldCommand, HoldParties, HoldStatus } from './hold';

export interface NodeOptions {
  link: RingLink;
  name: string;
  /** Whether the node founds the ring if it is not a member of one yet. */
  founds?: boolean;
  /** The first members of the ring that it founds. */
  founders?: string[];
  /** The member to join through. */
  seed?: number;
  /** That member's address. The link's `via` may be on the other side of a network partition. */
  seedAddress?: string;
  /** A setting that is left out has the value in the node's journal, or else its default. */
  config?: Partial<RingSettings>;
  /** Whether the ring gives each node one token, at the position of its letter. */
  hasLetterTokens?: boolean;
  /** Whether the node has no journal, so that its data ends with its worker. */
  isTransient?: boolean;
  faults?: FaultState;
  /** The ring's members, with which the node founds it again if all have lost their disks. */
  formerMembers?: string[];
  /** The zone in which the node founds or joins the ring. */
  zone?: string;
  /** The zones of the founders, or of the former members. */
  zones?: NodeZones;
  /** The worker sends `linked` once it has links to this many nodes. */
  expectedLinks?: number;
  neighbours?: Neighbours;
  /** Makes the node start held. */
  heldBy?: HoldParties;
}

export type StoreKind = 'opfs' | 'indexeddb';

/** The nodes of a ring that have a journal in one store, or why it could not be listed. */
export type Listing = { names: string[] } | { error: string };

export interface Listings {
  /** Null if the browser has no OPFS. */
  opfs: Listing | null;
  indexeddb: Listing;
}

export interface Started {
  id: number;
  /** A transient node has neither. */
  storage?: StoreKind;
  lock?: 'lock' | 'lease';
}

export interface WorkerCalls {
  start: { in: NodeOptions & { module: WebAssembly.Module }; out: Started };
  state: { in: null; out: PeerState | null };
  hold: { in: HoldCommand; out: HoldStatus };
  /** Stops the node, and responds once any append to its journal has ended. */
  stop: { in: null; out: null };
  /** Lists the ring's nodes that have a journal in this browser. */
  list: { in: RingLink; out: Listings };
  /** Empties the journals of nodes that are not running. */
  erase: { in: { link: RingLink; names: string[] }; out: null };
  /** Deletes the journals of nodes that are not running; by default, all of the ring's. */
  remove: { in: { link: RingLink; names?: string[] }; out: null };
}

export type WorkerCall = {
  [K in keyof WorkerCalls]: { id: number; call: K; args: WorkerCalls[K]['in'] };
}[keyof WorkerCalls];

export type WorkerEvent =
  | { event: 'faults'; state: FaultState; members: string[]; zones?: NodeZones }
  | { event: 'linked' }
  | { event: 'hold-broken'; reason: HoldBreak }
  | { event: 'log'; line: string }
  /** Another tab has taken the journal lock, so the worker has to be terminated. */
  | { event: 'claim-lost' }
  /** The node cannot go on, and its worker has to be terminated. */
  | { event: 'fatal'; reason: string };

export type WorkerMessage =
  { id: number; value: unknown } | { id: number; error: string } | WorkerEvent;
