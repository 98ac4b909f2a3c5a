/**
 * What the narrator can say, and what its main button can do. Each statement is a claim
 * that the judge in tests/screen checks against the nodes. `sentences.ts` puts them into words.
 */

import type { Runtime } from '../../shared/observer/protocol';
import type { Copies, Hint } from '../account/copies';
import type { Facts } from '../account/facts';
import type { Command } from '../engine/actions';
import type {
  BatchProgress,
  LostWrite,
  OpView,
  Rebalancing,
  ReplicaMoves,
  Value,
} from '../engine/types';
import type { Recovery } from '../state/outlook/outlook';
import type { Remedy } from '../state/remedies';
import type { KeyChange } from '../state/ring-port';
import type { StatusStatement } from '../state/ring-status';
import type { Repair } from '../state/switches';
import type { StepStatement } from './steps';

/** The key of a statement, and the client from whose side it is told. */
export interface Subject {
  key: string;
  client?: string;
}

/** Fewer than W of the N replicas run, so a quorum without fallback nodes would refuse a write. */
export interface Shortage {
  running: number;
  n: number;
  rival: 'majority' | 'strict';
}

/** The replicas that were down when a write began, by whether its coordinator suspected them then. */
export interface Route {
  coordinator: string;
  suspected: string[];
  unsuspected: string[];
  /** Set if the quorum of a finished write needed a copy that was sent after a timeout. */
  hasDelayedClient?: boolean;
}

/** What the holder of a hint thinks of its owner, which is running again, and what has told it. */
export type HintReason = Hint &
  (
    | { is: 'suspected' | 'unsuspected' }
    | { is: 'told'; means: 'gossip' | 'probe' | 'greeting'; from: string }
  ) & {
    /** Set if the holder has hints for several nodes. */
    hasOthers?: boolean;
  };

/** The versions of a key, while none of its replicas is down. */
export type VersionStatement =
  /** These replicas all store the newest version. `bystanders` are down, and are no replicas. */
  | { is: 'stored'; nodes: string[]; bystanders: string[]; next?: 'kill' | 'refused' }
  | { is: 'stale'; nodes: string[] }
  /** `read` says how much of them the client's last request has read. */
  | { is: 'siblings'; count: number; read?: 'nothing' | 'some' | 'all' }
  /** The newest version is not the one of the client's last success. */
  | { is: 'unseen' | 'deleted' }
  /** No running node stores a version. */
  | { is: 'empty' }
  | { is: 'refilling'; nodes: string[] }
  /** The key is saved, and its coordinator still waits for some of the N copies. */
  | { is: 'replicating'; node: string; n: number; route?: Route }
  | { is: 'settling' };

/** How a key fares while nodes are down, and after their return. */
type OutageStatement =
  | { is: 'too-few-running'; w: number }
  | { is: 'replicas-down'; nodes: string[]; hasFallback: boolean; shortage?: Shortage }
  | { is: 'killed'; node: string; runtime: Runtime; hasLostDisk: boolean }
  /** The node is down, and some of the running nodes do not suspect it yet. */
  | { is: 'gossiping'; node: string; runtime?: Runtime; hasLostDisk?: boolean }
  /** Every running node suspects it: `timedOut` after their own requests, and the rest by its age. */
  | {
      is: 'suspected';
      node: string;
      limit_ms: number;
      timedOut: string[];
      hasOldNews: boolean;
      hasLostDisk?: boolean;
      next: 'write' | 'kill' | 'nothing';
    }
  /** The node runs again, and these nodes still suspect it. */
  | { is: 'returning'; node: string; suspecters: string[] }
  | { is: 'paused'; nodes: string[] }
  /** The holders run, and the owners are down. `quorum` were the first W to acknowledge the last write. */
  | { is: 'enough-replicas'; hints: Hint[]; quorum: string[]; route?: Route }
  /** The last write has succeeded only because these fallback nodes counted toward W, beside those replicas. */
  | {
      is: 'sloppy';
      replicas: string[];
      fallbacks: string[];
      w: number;
      shortage: Shortage;
      route?: Route;
    }
  | ({ is: 'handoff'; reasons?: HintReason[] } & Hint)
  /** `hints` is how many were delivered, if the record tells. */
  | { is: 'handed-off'; hints?: number }
  /** A class's device that has a replica is away. `suspicion` is absent if it cannot be counted. */
  | {
      is: 'away';
      node: string;
      absence: Absence;
      suspicion?: { of: number; by: number };
      hints: Hint[];
    }
  | { is: 'several-away'; nodes: string[]; n: number; hints: Hint[] }
  /** `isCurrent` is absent unless the node is a replica of a stored key. */
  | { is: 'back'; node: string; isCurrent?: boolean };

export type Absence = 'asleep' | 'gone' | 'silent';

/** A hinted replica of a key, and the node that holds or held it. */
export interface KeyHint {
  key: string;
  holder: string;
}

/** A key whose replicas have changed. It is stranded if no running node has a copy to send. */
export interface KeyMove {
  key: string;
  from?: string;
  to?: string;
  isStranded: boolean;
}

/** For whom a request has waited: replicas that were replaced after the timeout, or slow nodes. */
export type Delay =
  | { is: 'timeout'; coordinator: string; timeout_ms: number; nodes: string[]; fallbacks: string[] }
  | { is: 'slow'; took_ms: number; nodes: string[] };

/** An item of a merge, and the client that had removed it. */
export interface ReturnedItem {
  item: string;
  client?: string;
}

/** The nodes with the highest and the lowest count of something. */
export type Spread = Record<'most' | 'least', { node: string; count: number }> & {
  /** Whether some members are down, and so were not compared. */
  isOfRunning: boolean;
};

export type Moves = Rebalancing;

export type CopyMechanism =
  | 'handoff'
  /** The replica already had what the hint held. */
  | 'hint-deleted'
  | 'hint-lost'
  | 'hint-readdressed'
  | 'read-repair'
  | 'anti-entropy'
  | 'refill'
  | 'transfer'
  | 'dropped'
  | 'collected'
  | 'lost'
  | 'unreported';

type DataStatement =
  /** `stored` is absent if some node has not reported its keys. */
  | { is: 'fill'; batch: BatchProgress; stored?: Spread }
  | {
      is: 'reads';
      batch: BatchProgress;
      answered?: Spread;
      /** The hot key's replicas, the fewest reads that one has answered, and the most of another node. */
      hot?: { replicas: string[]; least: number; othersMost?: number };
    }
  /** `change` is the first of these nodes' changes. */
  | {
      is: 'copy-change';
      mechanism: CopyMechanism;
      change: KeyChange;
      nodes: string[];
      isHintDeleted?: boolean;
    };

type RequestStatement =
  /** Under last write wins, an earlier write with a later timestamp has stayed. */
  | {
      is: 'outdated';
      request: OpView;
      timestamp_ms: number;
      winner: { client?: string; value?: Value; timestamp_ms: number };
      /** The request's coordinator, if its clock is behind. */
      slowClock?: string;
    }
  | {
      is: 'pending';
      request: OpView;
      /** Its coordinator, or else the node that the client has contacted. */
      node: string;
      stage: 'sent' | 'forwarding' | 'coordinating' | 'stopped' | 'restarted';
      need: number;
      route?: Route;
    }
  | {
      is: 'saved';
      request: OpView;
      responders: string[];
      /** Absent while the write is still being replicated. */
      copies?: Copies;
      /** How many versions of the key are concurrent now. */
      siblings: number;
      /** How many versions its context had. */
      replaced: number;
      /** The acknowledged writes that the versioning has discarded since it began. */
      discarded: LostWrite[];
      delay?: Delay;
      returned: ReturnedItem[];
      /** Whether some vector clock of the key has been truncated. */
      isTruncated?: boolean;
    }
  /** Read repair has sent the newer data to the `updated` nodes. */
  | {
      is: 'read';
      request: OpView;
      responders: string[];
      updated: string[];
      delay?: Delay;
      /** If it is stale although R + W > N: the fallback nodes that have counted in either quorum. */
      fallbacks?: string[];
    }
  /** What has become of a request, or else of a key's copies. */
  | { is: 'account'; facts: Facts };

type ActionStatement =
  /** Without `replicas`, it gives only the rule. They may be fewer than `n`. */
  | { is: 'placement'; n: number; key?: string; replicas?: string[]; hasZones?: boolean }
  | {
      is: 'down';
      node: string;
      hasLostDisk: boolean;
      isSuspected: boolean;
      lostKeys: string[];
      /** The hints of watched keys that were on its disk. */
      lostHints: { key: string; owner: string }[];
    }
  | { is: 'partition'; from: string[]; to: string[]; isOneWay: boolean }
  | {
      is: 'recovery';
      /** Absent if a partition, or every fault, has ended. */
      node?: string;
      hasOtherFaults: boolean;
      suspecters: string[];
      waiting: KeyHint[];
      delivered: KeyHint[];
      /** The acknowledged writes that the versioning has discarded since then. */
      discarded: LostWrite[];
      /** The watched keys of which the node is a stale replica, and for which there is no hint. */
      unhinted: string[];
      /** The repair mechanisms that do not run. */
      off: Repair[];
      /** Among many keys, if the node had lost its disk: what it stores, and who has sent that. */
      refill?: { stored: number; routes: ReplicaMoves[] };
    }
  | {
      is: 'join' | 'leave';
      node: string;
      /** The other nodes on its side, if it has joined during a partition. */
      side?: string[];
      /** Absent until the engine has told the former replicas. */
      moves?: KeyMove[];
      /** Whether the nodes store keys that the table does not show. */
      hasOtherKeys: boolean;
      /** The replicas of all keys that move, if there are many. */
      all?: Moves;
      /** Set if fewer than N members are left. */
      shortfall?: { members: number; n: number };
      /** Whether a leaving node still has hints to deliver. */
      hasHints?: boolean;
    }
  /** A class's ring at rest. `phone` is a replica that can be locked. */
  | { is: 'class'; devices: number; replicas: string[]; phone?: string; isEmpty: boolean }
  /** The engine's own caption of an action that has no statement. */
  | { is: 'event'; text: string };

/** The repairs that real nodes have reported. `emptied` are those of them that had lost their disks. */
export interface Repaired {
  recoveries: Recovery[];
  emptied: string[];
}

export type Statement = (
  | VersionStatement
  | OutageStatement
  | RequestStatement
  | DataStatement
  | ActionStatement
  | StatusStatement
  | StepStatement
) & {
  /** Set if the screen follows one key, which a sentence then need not name. */
  subject?: Subject;
  repaired?: Repaired;
};

export type Of<Is extends Statement['is']> = Statement & { is: Is };

/** `command` is a scenario's command, which both kinds of ring can run. */
export type Action =
  | { do: 'add'; client: string; item: string; command: Command }
  | { do: 'kill'; node: string; command: Command; isSecond?: boolean }
  /** `further` restarts other nodes at the same time. */
  | { do: 'restart'; node: string; command: Command; further?: Command[] }
  | { do: 'read' | 'heal' | 'add-node'; command: Command }
  | ({ do: 'repair' } & Remedy)
  | { do: 'show-cart' | 'continue' | 'start-lessons' };

export interface Narration {
  statement: Statement;
  /** Absent if the visitor can only wait, or can do nothing from this page. */
  action?: Action;
}

/** Returns the commands that an action issues together. */
export function commandsOf(action: Action | undefined): Command[] {
  if (action?.do === 'repair') return action.commands;
  if (!action || !('command' in action)) return [];
  return [action.command, ...((action.do === 'restart' && action.further) || [])];
}
