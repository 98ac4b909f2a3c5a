/** The gossip exchanges that the nodes have reported lately. Each is drawn from its first report on. */

import type { Report } from '../../../shared/observer/protocol';
import type { GossipExchange } from '../../engine/types';

/** An arrow fades within this time. The stylesheet has the same duration. */
export const ARROW_MS = 1_600;
/** An older exchange was begun while the page was not polling. */
const AGE_MAX_MS = 3_000;

export interface Exchange {
  id: number;
  from: number;
  to: number;
  reportedAt: number;
}

export class Exchanges {
  /** When each node began its latest reported exchange, by its own clock. */
  readonly #latest = new Map<number, { incarnation: number; began_ms: number }>();
  #all: Exchange[] = [];
  #nextId = 1;

  get recent(): readonly Exchange[] {
    return this.#all.filter(({ reportedAt }) => performance.now() < reportedAt + ARROW_MS);
  }

  /** Returns the recent ones between members, by their indices. Each begins with its report. */
  among(members: readonly { id: number }[]): GossipExchange[] {
    const indexOf = (id: number): number => members.findIndex((member) => member.id === id);
    const now = performance.now();
    return this.recent
      .map(({ from, to, reportedAt }) => ({
        from: indexOf(from),
        to: indexOf(to),
        began_ms: reportedAt,
        age_ms: now - reportedAt,
        is_greeting: false,
      }))
      .filter(({ from, to }) => from >= 0 && to >= 0);
  }

  /** Returns whether the report has a new exchange. A greeting is no gossip. */
  onReport(node: number, { gossip, incarnation }: Report): boolean {
    const latest = this.#latest.get(node);
    const since_ms = latest?.incarnation === incarnation ? latest.began_ms : -Infinity;
    const fresh = (gossip?.exchanges ?? []).filter(({ began_ms = 0 }) => began_ms > since_ms);
    const last = fresh.at(-1);
    if (!last) return false;
    this.#latest.set(node, { incarnation, began_ms: last.began_ms ?? 0 });
    if (document.hidden) return false;
    const reportedAt = performance.now();
    const drawn = fresh
      .filter(({ is_greeting, age_ms }) => !is_greeting && age_ms < AGE_MAX_MS)
      .map(({ from, to }) => ({ id: this.#nextId++, from, to, reportedAt }));
    this.#all = [...this.recent, ...drawn];
    return drawn.length > 0;
  }
}
