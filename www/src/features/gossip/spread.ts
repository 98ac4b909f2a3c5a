/** One piece of news on its way: a heartbeat, a join or a removal, and who has heard it. */

import type { GossipEvent, Heartbeat } from '../../engine/types';
import type { Knowledge } from '../../state/gossip-knowledge';
import { isSame } from '../../state/same';
import { type Faults, type GossipEntry, isNewer } from '../../state/shop/gossip';

/**
 * `last-heartbeat` is that of a node that is about to stop. `fault` follows a heartbeat too, but in
 * real time, and until the suspicions have settled.
 */
export type SpreadKind = 'heartbeat' | 'last-heartbeat' | 'fault' | 'join' | 'leave';

export class Spread {
  /** The event by which each node has heard it, in causal order. */
  readonly heard = new Map<number, GossipEvent>();
  /** The followed heartbeat, once some node has it. A later one counts as having heard it. */
  heartbeat: Heartbeat | undefined;
  /** The faults before the change that has begun a spread of the kind `fault`. */
  faultsBefore: Faults | undefined;
  readonly #knowledge: Knowledge;
  /** The newest heartbeat that is not news. */
  readonly #old: Heartbeat;

  constructor(
    readonly kind: SpreadKind,
    public from_ms: number,
    knowledge: Knowledge,
    /**
     * Whether only the followed node's raising of its number begins the spread. Real nodes start to
     * record one after another, so the first number that they report may be under way already.
     */
    private readonly awaitsRaise = false,
  ) {
    [this.#knowledge, this.#old] = [knowledge, knowledge.newest()];
  }

  /** Applies a change of faults, and returns the spread that shows its effect. */
  static ofChange(knowledge: Knowledge, faults: Faults): Spread {
    const { isDown: wasDown, faults: before } = knowledge;
    const spread = new Spread('fault', faults.at_ms, knowledge);
    spread.faultsBefore = before;
    knowledge.apply(faults);
    // The newest heartbeat proves no return, and may have crossed before the partition.
    if (knowledge.isDown || !(wasDown || faults.cuts.length > 0)) spread.#followNewest();
    return spread;
  }

  /** Returns the spread of a node's last heartbeat, which begins with an event that is yet to apply. */
  static ofLastHeartbeat(knowledge: Knowledge, { at_ms, heartbeat }: GossipEvent): Spread {
    const spread = new Spread('last-heartbeat', at_ms, knowledge);
    spread.heartbeat = heartbeat;
    // These nodes had it before they began to record.
    for (const event of knowledge.heartbeats.values()) spread.add(event);
    return spread;
  }

  isNews(entry: GossipEntry): entry is GossipEvent {
    if (entry.kind === 'faults' || this.heard.has(entry.node)) return false;
    if (this.kind === 'join' || this.kind === 'leave') return entry.kind === this.kind;
    if (entry.kind !== 'heartbeat') return false;
    // A later number reaches only nodes that stop too.
    if (this.kind === 'last-heartbeat') return isSame(entry.heartbeat, this.heartbeat);
    if (this.awaitsRaise && !this.heartbeat && entry.by !== 'command') return false;
    return this.heartbeat
      ? !isNewer(this.heartbeat, entry.heartbeat)
      : isNewer(entry.heartbeat, this.#old);
  }

  /** Call it once the knowledge has applied the entry. */
  add(entry: GossipEntry): void {
    // A dead node's last message may still have been in flight.
    const isLate = this.kind === 'fault' && this.#knowledge.isDown && entry.kind === 'heartbeat';
    if (isLate && isNewer(entry.heartbeat, this.heartbeat ?? this.#old)) this.#followNewest();
    else if (this.isNews(entry)) {
      if (entry.kind === 'heartbeat') this.heartbeat ??= entry.heartbeat;
      this.heard.set(entry.node, entry);
    }
  }

  #followNewest(): void {
    const newest = this.#knowledge.newest();
    const events = [...this.#knowledge.heartbeats.values()].sort((a, b) => a.at_ms - b.at_ms);
    this.heartbeat = newest.incarnation > 0 ? newest : undefined;
    this.heard.clear();
    for (const event of events) if (this.isNews(event)) this.heard.set(event.node, event);
  }
}
