/** What the routes of a ring need from the node and from the runtime. */

import type { RingCheck, ScanPage } from '../../shared/generated/api.ts';
import type { InitResult } from '../../shared/host/founding.ts';
import type { Removal, Status } from '../../shared/host/operator.ts';
import type { Reply, RequestOptions } from '../../shared/peer.ts';
import type { RouterOptions } from './router.ts';

export type { RequestOptions };

/** A running node. Its methods reject an invalid request with a message for the client. */
export interface RingNode {
  /** The ring's replication factor. */
  readonly n: number;
  put(
    key: Uint8Array,
    value: Uint8Array,
    metadata: Record<string, string>,
    options: RequestOptions,
  ): Promise<Reply>;
  delete(key: Uint8Array, options: RequestOptions): Promise<Reply>;
  get(key: Uint8Array, options: RequestOptions): Promise<Reply>;
  view(): object;
  readonly operator: RingOperator;
}

/** The calls behind the operator's routes. */
export interface RingOperator {
  /** Founds the ring, unless the node has one or learns of one within `waitMs`. */
  init(waitMs: number): Promise<InitResult>;
  status(): Status;
  /** Checks whether every key of the ring has its replicas. */
  health(): Promise<RingCheck>;
  /** Begins to remove the member with this id, unless that is refused. */
  remove(node: number, isForced: boolean): Promise<Removal>;
  /** Lists the keys after `after`. The result has an `error` if it could be incomplete. */
  scan(after: Uint8Array | undefined, limit: number, allowDown: boolean): Promise<ScanPage>;
}

export interface RingService extends RouterOptions {
  ring: string;
  secret: string;
  /** Returns the node, waking it if necessary. Throws a `Refusal` if it is unavailable. */
  node(): RingNode | Promise<RingNode>;
  /** Whether a health check can succeed without waking the node, or keeping it awake. */
  isKnownHealthy?(): boolean;
  /** Fields that the runtime adds to the node's status. */
  runtimeStatus?(): object;
  /** Whether the runtime decodes headers as UTF-8 instead of Latin-1. */
  hasDecodedHeaders?: boolean;
}
