/** What each node knows about the followed node, after the entries that have been applied. */

import type { GossipEvent, Heartbeat } from '../engine/types';
import { type Faults, type GossipEntry, isNewer, NO_HEARTBEAT } from './shop/gossip';

export class Knowledge {
  /** The event that has brought each node its newest heartbeat. */
  readonly heartbeats = new Map<number, GossipEvent>();
  readonly suspicions = new Map<number, GossipEvent>();
  faults: Faults = { kind: 'faults', at_ms: Number.NEGATIVE_INFINITY, down: {}, cuts: [] };
  /** The followed node's present incarnation is at least this. */
  #incarnation = 0;

  constructor(readonly about: number) {}

  get isDown(): boolean {
    return this.about in this.faults.down;
  }

  apply(entry: GossipEntry): void {
    if (entry.kind === 'faults') this.#setFaults(entry);
    else if (entry.kind === 'heartbeat') this.#addHeartbeat(entry);
    else if (entry.kind === 'suspect') this.suspicions.set(entry.node, entry);
    else this.suspicions.delete(entry.node);
  }

  /** A node that is down may have a number that it never sent, so it does not count. */
  newest(): Heartbeat {
    let newest = NO_HEARTBEAT;
    for (const { node, heartbeat } of this.heartbeats.values()) {
      if (!(node in this.faults.down) && isNewer(heartbeat, newest)) newest = heartbeat;
    }
    return newest;
  }

  isBeforeRestart({ incarnation }: Heartbeat): boolean {
    return incarnation > 0 && incarnation < this.#incarnation;
  }

  /** Returns those of the nodes that no chain of running nodes connects to the followed one. */
  unreachable(nodes: readonly number[]): Set<number> {
    const { cuts, down } = this.faults;
    const barriers = cuts.flatMap(({ from, to, one_way }) => {
      const [senders, receivers] = [new Set(from), new Set(to)];
      return [
        { senders, receivers },
        ...(one_way ? [] : [{ senders: receivers, receivers: senders }]),
      ];
    });
    const reached = [this.about];
    const others = new Set(nodes.filter((node) => node !== this.about));
    for (const from of reached) {
      for (const to of others) {
        if (barriers.some(({ senders, receivers }) => senders.has(from) && receivers.has(to)))
          continue;
        others.delete(to);
        if (!down[to] || down[to] === 'unknown') reached.push(to);
      }
    }
    return others;
  }

  #addHeartbeat(event: GossipEvent): void {
    this.heartbeats.set(event.node, event);
    this.#incarnation = Math.max(this.#incarnation, event.heartbeat.incarnation);
  }

  #setFaults(faults: Faults): void {
    // A restart is shown before its first heartbeat.
    if (this.faults.down[this.about] === 'crashed' && !(this.about in faults.down))
      this.#incarnation = Math.max(this.#incarnation, this.newest().incarnation + 1);
    this.faults = faults;
    for (const [node, absence] of Object.entries(faults.down)) {
      if (absence !== 'crashed') continue;
      this.heartbeats.delete(Number(node));
      this.suspicions.delete(Number(node));
    }
  }
}
