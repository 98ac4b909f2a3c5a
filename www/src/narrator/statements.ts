/**
 * What the narrator can say, and what its main button can do. Each statement is a claim
 * that a test can check against the nodes. `sentences.ts` puts them into words.
 */

import type { Runtime } from '../../shared/observer/protocol';
import type { Hint } from '../account/copies';
import type { Facts } from '../account/facts';
import type { Command } from '../engine/actions';
import type { OpKind, Outcome } from '../engine/types';
import type { Recovery } from '../state/outlook/outlook';

/** A request that a live ring is showing, which may be of any client and any key. */
export interface RequestStatement {
  is: 'request';
  client: string;
  kind: OpKind;
  key: string;
  via: string;
  outcome: Outcome;
  need: number;
  /** The nodes whose responses made the quorum. Empty if they are not all known. */
  quorum: string[];
  /** Whether a read found nothing, and no replica took part in it. */
  missedReplicas: boolean;
  /** A held request has none. */
  latencyMs: number | undefined;
  error: string;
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

/** About Ann's cart, in a simulated or a live ring. */
export type CartStatement =
  | { is: 'placement'; n: number }
  /** These replicas all store the newest version. `bystanders` are down, and are no replicas. */
  | { is: 'stored'; nodes: string[]; bystanders: string[]; next: 'kill' | 'refused' | 'nothing' }
  | { is: 'stale'; nodes: string[] }
  /** `read` says how much of them Ann's last request has read. */
  | { is: 'siblings'; count: number; read: 'nothing' | 'some' | 'all' }
  /** The newest version is not the one of Ann's last success. */
  | { is: 'unseen' }
  | { is: 'deleted' }
  /** No running node stores a version. */
  | { is: 'empty' }
  | { is: 'refilling'; nodes: string[] }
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
  | { is: 'coordinating'; node: string; kind: OpKind; need: number; route?: Route }
  | { is: 'coordinator-down'; node: string }
  | { is: 'coordinator-restarted'; node: string }
  /** The run has not come to rest, and no other statement says why. */
  | { is: 'settling' }
  | { is: 'replicating'; node: string; n: number; route?: Route }
  | { is: 'partition'; from: string[]; to: string[]; isOneWay: boolean }
  /** What has become of a request, or else of the cart's copies. */
  | { is: 'account'; facts: Facts };

/** About the nodes of a live ring, and the page's connection to them. */
export type RingStatement =
  | { is: 'starting' }
  | { is: 'not-started' }
  | { is: 'searching' }
  | { is: 'connecting'; address: string }
  | { is: 'disconnected'; address: string }
  | { is: 'refused'; address: string; reason: string }
  | { is: 'suspended'; nodes: string[] }
  | { is: 'unknown'; nodes: string[]; areSuspected: boolean }
  | { is: 'own-node'; node: string; state: 'waiting' | 'joining' | 'leaving' }
  /** Every running node has lost its disk. */
  | { is: 'no-ring' }
  /** The server's nodes wait for a member of their ring, or for `ring init`. */
  | { is: 'not-founded' }
  | { is: 'removal-waits'; node: string }
  | { is: 'too-small'; members: number; r: number; w: number }
  | { is: 'forming' }
  | { is: 'joining' }
  | { is: 'joined'; node: string; isKnownToAll: boolean }
  | { is: 'leaving'; nodes: string[] }
  | { is: 'left'; node: string }
  /** The write was acknowledged, and a concurrent one has replaced it. */
  | { is: 'discarded'; client: string; value: string }
  | { is: 'sending'; client: string; via: string }
  | { is: 'other-key'; key: string }
  | { is: 'all-keys' }
  | RequestStatement;

/** The repairs that real nodes have reported. `emptied` are those of them that had lost their disks. */
export interface Repaired {
  recoveries: Recovery[];
  emptied: string[];
}

export type Statement = (CartStatement | RingStatement) & { repaired?: Repaired };

/** `command` is a scenario's command, which both kinds of ring can run. */
export type Action =
  | { do: 'add'; client: string; item: string; command: Command }
  | { do: 'kill'; node: string; command: Command; isSecond?: boolean }
  /** `further` restarts other nodes at the same time. */
  | { do: 'restart'; node: string; command: Command; further?: Command[] }
  | { do: 'read' | 'heal' | 'add-node'; command: Command }
  | { do: 'adopt'; nodes: string[] }
  | { do: 'show-cart' | 'continue' | 'start-lessons' };

export interface Narration {
  statement: Statement;
  /** Absent if the visitor can only wait, or can do nothing from this page. */
  action?: Action;
}

/** Returns the commands that an action issues together. */
export function commandsOf(action: Action | undefined): Command[] {
  if (!action || !('command' in action)) return [];
  return [action.command, ...((action.do === 'restart' && action.further) || [])];
}
