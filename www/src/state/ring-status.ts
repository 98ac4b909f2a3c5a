/** What keeps a ring from serving, or the page from seeing all of it. */

import type { Remedy } from './remedies';

export type StatusStatement =
  | { is: 'starting' | 'not-started' | 'searching' }
  | { is: 'connecting' | 'disconnected'; address: string }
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
  | { is: 'forming' | 'joining' };

export interface RingStatus {
  statement: StatusStatement;
  remedy?: Remedy;
  /** Whether it ends by itself within seconds. */
  isPassing?: boolean;
  /** Since when it has held. Absent if there is no ring, so that nothing else can be told. */
  since_ms?: number;
}
