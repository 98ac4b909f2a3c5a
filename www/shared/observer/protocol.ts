/** The messages between an observer and a node. Each command gets exactly one result. */

import type {
  Abandoned,
  Conflict,
  GossipReport,
  JournalDamage,
  KeyPage,
  NodeReport,
  Outcome,
  Receipt,
  Version,
} from '../generated/api.ts';
import type { Partition } from '../links/partition.ts';
import type { SentCounts } from '../links/traffic.ts';
import type { Arguments } from './commands.ts';

export type Runtime = 'worker' | 'process' | 'durable-object';

/** How a node of each kind comes to accept faults. */
export const OPT_IN: Record<Runtime, string> = {
  worker: 'only a page of the browser that runs it may inject them',
  process: 'start it with --allow-faults',
  'durable-object': 'set ALLOW_FAULTS = "true" in its deployment',
};

export type Fault = Arguments['fault'];
export type ReportQuery = Arguments['report'];
export type ClientRequest = Arguments['request'];

/** The faults in effect at a node, with the time that each has left, if it has a limit. */
export interface FaultStatus {
  /** `isErasing` is set while the host is still emptying the journal. */
  killed: { leftMs: number | null; isDiskLost: boolean; isErasing?: true } | null;
  partition: ({ leftMs: number | null } & Partition) | null;
  /** The `serial` of the last partition or heal, or 0. */
  partitionSerial: number;
}

/** What a node's host knows, whether or not the node is running. */
export interface Report extends FaultStatus {
  name: string;
  runtime: Runtime;
  /** A random number that changes whenever the node starts. */
  incarnation: number;
  /** Whether this observer may inject faults. */
  acceptsFaults: boolean;
  /** Whether another observer is polling it too. Only a linked observer is told. */
  hasOtherObserver?: true;
  /** The nodes that it has a link to. */
  links: number[];
  /** Those of them that it reaches by WebSocket. */
  sockets: number[];
  /** Its messages to other nodes while it was observed. The observer protocol does not count. */
  sent: SentCounts;
  /** The size of a running node's journal. */
  journalBytes?: number;
  /** Where the other nodes of its deployment accept sockets, on the same origin. */
  siblingPaths: string[];
  /** The nodes that cannot connect to it. */
  conflicts: Conflict[];
  /** Whether it waits for a member of its ring, or for `ring init`. */
  needsFounding?: true;
  /** Null while the node is not running. */
  node: NodeReport | null;
  /** Present if the query asks for it, and the node is running. */
  gossip?: GossipReport;
  /** Likewise. */
  page?: KeyPage;
}

export interface ClientResponse {
  outcome: Exclude<Outcome, 'pending'>;
  error?: string;
  /** Set if the node has refused the request because it was killed. */
  isKilled?: boolean;
  context?: string;
  versions: Version[];
  receipt?: Receipt;
}

/** The zone that a node was started with, and its links. */
export interface NodeLocation extends Pick<Report, 'links' | 'sockets'> {
  zone: string;
}

/** A node's response to a probe of a health check, or why it has none. */
export type ProbeResult =
  | { response: string; isPartitioned: boolean; damage?: JournalDamage; location?: NodeLocation }
  | { problem: string; isDiskLost: boolean; isIncompatible?: boolean };

export interface Commands {
  report: { in: ReportQuery; out: Report };
  fault: { in: Fault; out: FaultStatus };
  request: { in: ClientRequest; out: ClientResponse };
  /** Removes a member (§4.8.1). See `Operator.remove` for when it is refused. */
  remove: { in: Arguments['remove']; out: Abandoned | null };
  probe: { in: Arguments['probe']; out: ProbeResult };
}

export type Result =
  | { id: number; value: unknown }
  /** With `isTooLarge`, the command has succeeded, but its result exceeds a packet. */
  | { id: number; error: string; isTooLarge?: true };

/** A response has only this many bytes of a binary value. */
export const BINARY_BYTES_MAX = 4_096;

/** Returns a request's `tag`. It is random, because several pages may send requests. */
export const newTag = (): number => crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;

export const encodeBody = (message: object): Uint8Array =>
  new TextEncoder().encode(JSON.stringify(message));

/** Returns the message in an envelope, or null if it is not a JSON object with an id. */
export function decodeBody(body: Uint8Array): { id: number } | null {
  try {
    const message = JSON.parse(new TextDecoder().decode(body));
    return typeof message?.id === 'number' ? message : null;
  } catch {
    return null;
  }
}
