/** Passes the page's puts to the observer, which decides which writes are lost. */

import type { RingObserver } from '../../../pkg/dynamo_peer.js';
import type { PageLosses, PageWrite, ShownVersion, Version } from '../../engine/types';

const shown = (versions: readonly Version[]): ShownVersion[] =>
  versions.flatMap(({ value, clock }) =>
    typeof value === 'string' ? { value, clock: JSON.stringify(clock) } : [],
  );

export class Ledger {
  /** As of the latest health check. */
  losses: PageLosses = { lost: [], discarded: [] };

  constructor(private readonly ring: { readonly observer: RingObserver }) {}

  /** Returns the writes of a key that are still stored, that a read lacks, and that no put has read. */
  unseen(key: string, found: readonly Version[]): PageWrite[] {
    return this.ring.observer.unseenWrites(key, shown(found));
  }

  /** Notes a put of a client that has read `seen`. Call the result with the put's response. */
  onPut(put: Pick<PageWrite, 'key' | 'value' | 'client'>, seen: readonly Version[]) {
    const read = this.ring.observer.onPut(put.key, shown(seen));
    return (context: string, made?: Version): void => {
      const write = { ...put, context, clock: JSON.stringify(made?.clock) };
      this.ring.observer.onAcknowledged(write, read, performance.now());
    };
  }

  onDelete(key: string): void {
    this.ring.observer.onDelete(key);
  }
}
