/** Passes the shoppers' requests to the observer, and keeps examples of their outcomes. */

import type { RingObserver } from '../../../pkg/dynamo_peer.js';
import type { ClientRequest, ClientResponse } from '../../../shared/observer/protocol';
import type { FaultChange, Outcomes, RequestOutcome } from '../../engine/types';
import { RecentExamples } from './examples';

export class LiveOutcomes {
  readonly examples = new RecentExamples();
  /** The examples on each side of the latest network partition. */
  sides: RecentExamples[] = [];

  constructor(private readonly ring: { readonly observer: RingObserver }) {}

  get counts(): Outcomes {
    return this.ring.observer.outcomes();
  }

  onFaults({ restarts_counts, has_other_cut }: FaultChange): void {
    if (restarts_counts) this.examples.clear();
    if (has_other_cut) this.sides = [new RecentExamples(), new RecentExamples()];
  }

  /** The opening fill is no part of what shoppers saw, unless a fault has met it. */
  onFilled(): void {
    if (this.counts.from_ms > 0) return;
    this.ring.observer.countFrom(0);
    this.examples.clear();
  }

  onResponse(
    { op, key, value }: ClientRequest,
    began_ms: number,
    { outcome, error = outcome, context = '', versions }: ClientResponse,
    isChange: boolean,
    via?: number,
  ): RequestOutcome {
    const { observer } = this.ring;
    const ofSide = this.sides[observer.sideOf(via) ?? -1];
    if (outcome !== 'ok') {
      observer.onShopFailure(op === 'get', isChange, via);
      this.examples.onFailure(key, value, error);
      if (isChange) ofSide?.onFailure(key, value, error);
      return 'failed';
    }
    const ids = versions.map(({ id }) => id);
    const values = versions.map(({ value }) => (typeof value === 'string' ? value : ''));
    const times = [began_ms, performance.now()] as const;
    const read = observer.onShopSuccess(op === 'get', key, ...times, context, ids, values, via);
    if (read) for (const examples of [this.examples, ofSide]) examples?.onRead(key, values, read);
    return read?.outcome ?? 'current';
  }
}
