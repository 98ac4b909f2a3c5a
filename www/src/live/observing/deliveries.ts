/** Keeps the latest handoffs and repairs that the nodes have reported, of any key. */

import type { Step } from '../../engine/types';

/** Enough for the refill of a node with 1,200 keys. */
const KEPT_MAX = 1500;

/** Nodes are given by their ids. `from` has reported it, so for anti-entropy that is the receiver. */
export interface Delivery {
  kind: 'hint-delivered' | 'read-repair' | 'mended';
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
  if (detail.type === 'change' && detail.reason === 'anti_entropy') {
    const { key, peer: to } = detail;
    return to !== null && typeof key === 'string'
      ? { kind: 'mended', from, to, key, at_ms }
      : undefined;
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
