/** Passes the page's puts and checks to the engine, which decides which writes are lost. */

import { type HealthCheck, WriteLedger } from '../../../pkg/dynamo_peer.js';
import type { PageLosses, PageWrite, ShownVersion, Version } from '../../engine/types';

export interface LedgerListener {
  onLoss(write: PageWrite): void;
  onDelete(key: string): void;
}

const shown = (versions: readonly Version[]): ShownVersion[] =>
  versions.flatMap(({ value, clock }) =>
    typeof value === 'string' ? { value, clock: JSON.stringify(clock) } : [],
  );

export class Ledger {
  losses: PageLosses = { lost: [], discarded: [], discards: 0 };
  #opened: WriteLedger | undefined;

  constructor(
    private readonly listener: LedgerListener,
    private readonly versioning: () => string,
  ) {}

  /** The engine loads after the page. */
  get #engine(): WriteLedger {
    this.#opened ??= new WriteLedger();
    return this.#opened;
  }

  /** Returns the writes of a key that are still stored, that a read lacks, and that no put has read. */
  unseen(key: string, found: readonly Version[]): PageWrite[] {
    return this.#engine.unseen(key, shown(found));
  }

  /** Notes a put of a client that has read `seen`. Call the result with the put's response. */
  onPut(put: Pick<PageWrite, 'key' | 'value' | 'client'>, seen: readonly Version[]) {
    const read = this.#engine.onPut(put.key, shown(seen));
    return (context: string, made?: Version): void => {
      // Under any other versioning, a merge can change a version's clock.
      const clock = this.versioning() === 'last-write-wins' ? JSON.stringify(made?.clock) : null;
      this.#engine.onAcknowledged({ ...put, context, clock }, read, performance.now());
    };
  }

  onDelete(key: string): void {
    this.#engine.onDelete(key);
    this.listener.onDelete(key);
  }

  /** `riskAt` is when data could last have been lost. */
  beforeCheck(check: HealthCheck, riskAt: number): void {
    this.#engine.beforeCheck(check, riskAt, this.versioning() !== 'dotted');
  }

  afterCheck(check: HealthCheck): void {
    const lost = this.#engine.afterCheck(check, performance.now());
    if (lost.length > 0) this.losses = this.#engine.losses();
    for (const write of lost) this.listener.onLoss(write);
  }
}
