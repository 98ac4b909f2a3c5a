/** Keeps the latest handoffs and read repairs that the nodes have reported, of any key. */

import type { Step } from '../../engine/types';

const KEPT_MAX = 64;

/** Nodes are given by their ids. */
export interface Delivery {
  kind: 'hint-delivered' | 'read-repair';
  from: number;
  to: number;
  key: string;
  at_ms: number;
}

function deliveryOf({ node: from, at: at_ms, detail }: Step): Delivery | undefined {
  if (detail.type === 'change' && detail.reason === 'handoff') {
    const { key, hint_for: to } = detail;
    const isDelivered = to !== null && typeof key === 'string';
    return isDelivered ? { kind: 'hint-delivered', from, to, key, at_ms } : undefined;
  }
  if (detail.type !== 'send' || detail.message.role !== 'read_repair') return undefined;
  const { key, peer: to } = detail.message;
  return typeof key === 'string' ? { kind: 'read-repair', from, to, key, at_ms } : undefined;
}

export class Deliveries {
  /** Oldest first. */
  all: Delivery[] = [];

  onSteps(steps: readonly Step[]): void {
    const fresh = steps.flatMap((step) => deliveryOf(step) ?? []);
    if (fresh.length > 0) this.all = [...this.all, ...fresh].slice(-KEPT_MAX);
  }
}
