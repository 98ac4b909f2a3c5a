/** What each node knows about the followed node, after the entries that have been applied. */

import type { GossipEvent, Heartbeat } from '../engine/types';
import { type Faults, type GossipEntry, isNewer, NO_HEARTBEAT } from './shop/gossip';

/** How news has reached a node. `message` is any other, or one whose sender has no record of it. */
export type Means = 'gossip' | 'greeting' | 'probe' | 'message' | 'command' | 'unrecorded';

const GREETINGS_MAX = 8_192;

const callId = ({ call }: GossipEvent, callee?: number): string =>
  [call?.caller, callee, call?.heartbeat.incarnation, call?.heartbeat.number].join();

export class Knowledge {
  /** The event that has brought each node its newest heartbeat. */
  readonly heartbeats = new Map<number, GossipEvent>();
  readonly suspicions = new Map<number, GossipEvent>();
  /** The event that has ended each node's suspicion, since the followed node last went down. */
  readonly trusts = new Map<number, GossipEvent>();
  faults: Faults = { kind: 'faults', at_ms: Number.NEGATIVE_INFINITY, down: {}, cuts: [] };
  readonly #greetings = new Set<string>();
  /** The followed node's present incarnation is at least this. */
  #incarnation = 0;

  constructor(readonly about: number) {}

  get isDown(): boolean {
    return this.about in this.faults.down;
  }

  apply(entry: GossipEntry): void {
    if (entry.kind === 'faults') this.#setFaults(entry);
    else if (entry.kind === 'heartbeat') this.#addHeartbeat(entry);
    else if (entry.kind === 'suspect') this.#addSuspicion(entry);
    else if (entry.kind === 'greeting') this.#addGreeting(entry);
    else this.#endSuspicion(entry);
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

  /** A greeting is the same message as gossip, so only its sender's record tells them apart. */
  meansOf(event: GossipEvent): Means {
    const { node, by, from, call } = event;
    if (by === 'command' || by === 'probe') return by;
    if (!call) return from === undefined ? 'unrecorded' : 'message';
    const callee = call.caller === node ? from : node;
    return this.#greetings.has(callId(event, callee)) ? 'greeting' : 'gossip';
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

  #addSuspicion(event: GossipEvent): void {
    this.suspicions.set(event.node, event);
    this.trusts.delete(event.node);
  }

  /** A node that restarts forgets its suspicion, and nothing has told it. */
  #endSuspicion(event: GossipEvent): void {
    this.suspicions.delete(event.node);
    if (event.kind === 'trust' && event.by) this.trusts.set(event.node, event);
    else this.trusts.delete(event.node);
  }

  #setFaults(faults: Faults): void {
    if (!this.isDown && this.about in faults.down) this.trusts.clear();
    // A restart is shown before its first heartbeat.
    if (this.faults.down[this.about] === 'crashed' && !(this.about in faults.down))
      this.#incarnation = Math.max(this.#incarnation, this.newest().incarnation + 1);
    this.faults = faults;
    for (const [node, absence] of Object.entries(faults.down)) {
      if (absence !== 'crashed') continue;
      this.heartbeats.delete(Number(node));
      this.suspicions.delete(Number(node));
      this.trusts.delete(Number(node));
    }
  }

  #addGreeting(event: GossipEvent): void {
    const [oldest = ''] = this.#greetings.add(callId(event, event.about));
    if (this.#greetings.size > GREETINGS_MAX) this.#greetings.delete(oldest);
  }
}
