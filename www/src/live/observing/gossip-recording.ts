/** Merges what real nodes report about one of them into one sequence, with causes before effects. */

import type { Report, ReportQuery } from '../../../shared/observer/protocol';
import type { GossipListener } from '../../engine/peer/reports';
import type { GossipEvent, GossipRules } from '../../engine/types';
import { isSame } from '../../state/same';
import {
  type Batch,
  type Faults,
  type GossipEntry,
  isNewer,
  NO_HEARTBEAT,
} from '../../state/shop/gossip';

/** A node that restarts greets the others at once, and reports to the page within this time. */
const RESTART_MS = 1_000;
/** For each node. Nobody reads the recording while the page is covered. */
const PENDING_MAX = 2_048;

interface Source {
  incarnation: number;
  fromEvent: number;
  /** Turns the node's time into the page's. The fastest report gives the best estimate. */
  offset_ms: number;
  pending: GossipEvent[];
  /** Its latest event of each kind that has been read. */
  read: Partial<Record<GossipEvent['kind'], GossipEvent>>;
}

/** Whether the teller's event shows that it had the news which the other event has received. */
const explains = (cause: GossipEvent | undefined, { kind, heartbeat }: GossipEvent): boolean =>
  cause?.kind === kind && (kind !== 'heartbeat' || !isNewer(heartbeat, cause.heartbeat));

export class GossipRecording implements GossipListener {
  readonly #sources = new Map<number, Source>();
  /** When each node was last asked, if it has answered. */
  readonly #askedAt = new Map<number, number>();
  #rules: GossipRules | undefined;
  #faults: Faults | undefined;
  #entries: GossipEntry[] = [];
  #to_ms = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly about: number,
    private pendingFaults: Faults[],
  ) {}

  /** Returns a recording with the same reports, none of which may have been read. */
  copy(faults: Faults[]): GossipRecording {
    const copy = new GossipRecording(this.about, faults);
    for (const [node, source] of this.#sources)
      copy.#sources.set(node, { ...source, pending: [...source.pending], read: {} });
    copy.#rules = this.#rules;
    return copy;
  }

  /** Drops all but the latest of the heartbeats that a node has reported. */
  keepHeartbeats(node: number, count: number): void {
    const source = this.#sources.get(node);
    if (!source) return;
    const old = new Set(source.pending.filter(({ kind }) => kind === 'heartbeat').slice(0, -count));
    source.pending = source.pending.filter((event) => !old.has(event));
  }

  queryFor(node: number): ReportQuery['gossip'] {
    const { incarnation, fromEvent } = this.#sources.get(node) ?? {};
    return { about: this.about, incarnation, fromEvent };
  }

  onFaults(faults: Faults): void {
    this.pendingFaults = [...this.pendingFaults, faults].slice(-PENDING_MAX);
  }

  onReport(id: number, { node, gossip, incarnation }: Report, askedAt: number): void {
    this.#askedAt.set(id, askedAt);
    if (!node || !gossip) return;
    const known = this.#sources.get(id);
    const { offset_ms: best = Infinity, read = {} } =
      known?.incarnation === incarnation ? known : {};
    const offset_ms = Math.min(best, performance.now() - node.now_ms);
    const events = gossip.events.map((it) => ({ ...it, at_ms: it.at_ms + offset_ms }));
    events.sort((a, b) => a.at_ms - b.at_ms);
    if (known && known.incarnation !== incarnation) {
      // A node that restarts suspects nobody, even if the page has not seen it down.
      const at_ms = events[0]?.at_ms ?? askedAt;
      events.unshift({
        kind: 'trust',
        node: id,
        about: this.about,
        at_ms,
        heartbeat: NO_HEARTBEAT,
      });
    }
    const pending = [...(known?.pending ?? []), ...events].slice(-PENDING_MAX);
    this.#sources.set(id, { incarnation, fromEvent: gossip.next_event, offset_ms, pending, read });
    this.#rules = gossip.rules;
  }

  /** Returns the entries up to the time by which all these nodes have been asked. */
  read(running: readonly number[]): Batch {
    const to_ms = Math.max(this.#to_ms, this.#horizon(running));
    for (;;) {
      const queues: GossipEntry[][] = [
        this.pendingFaults,
        ...[...this.#sources.values()].map((it) => it.pending),
      ];
      const timeOf = ([first]: GossipEntry[]) => first?.at_ms ?? Infinity;
      const earliest = queues.reduce((best, one) => (timeOf(one) < timeOf(best) ? one : best));
      if (timeOf(earliest) > to_ms) break;
      this.#release(earliest, 1, Infinity);
    }
    this.#to_ms = to_ms;
    return { entries: this.#entries.splice(0), to_ms, rules: this.#rules };
  }

  #horizon(running: readonly number[]): number {
    const now = performance.now();
    const { down = {}, at_ms: since = 0 } = this.pendingFaults.at(-1) ?? this.#faults ?? {};
    const early = [...this.#sources.values()]
      .flatMap(({ pending }) => pending)
      .filter(
        ({ node, from = node, at_ms }) =>
          (node in down || from in down) && at_ms > Math.max(since, now - RESTART_MS),
      );
    const asked = running.map((node) => this.#askedAt.get(node) ?? -Infinity);
    return Math.min(now, ...asked, ...early.map(({ at_ms }) => at_ms - 1));
  }

  /** Passes on the first entries of a queue, each after its causes, and dates none after `by_ms`. */
  #release(queue: GossipEntry[], count: number, by_ms: number): void {
    const due = new Set(queue.slice(0, count));
    while (queue[0] && due.has(queue[0])) {
      const entry = { ...queue[0], at_ms: Math.min(by_ms, queue[0].at_ms) };
      queue.shift();
      if (entry.kind === 'faults') this.#faults = entry;
      else this.#releaseCauses(entry);
      this.#entries.push(entry);
    }
  }

  /** A node that calls although it has been down for a while has restarted, and is yet to report. */
  #hasRecordOf(node: number, at_ms: number): boolean {
    const { down = {}, at_ms: since = at_ms } = this.#faults ?? {};
    return this.#sources.has(node) && !(node in down && at_ms > since + RESTART_MS);
  }

  /** Machines' clocks differ, and the page learns late that a node is back. */
  #releaseCauses(event: GossipEvent): void {
    const { node, from = node, at_ms, call } = event;
    for (const id of [node, from].filter((it) => it in (this.#faults?.down ?? {}))) {
      const back = this.pendingFaults.findIndex(
        (it) => !(id in it.down) && it.at_ms < at_ms + 2 * RESTART_MS,
      );
      this.#release(this.pendingFaults, back + 1, at_ms);
    }
    const teller = from === node ? undefined : this.#sources.get(from);
    if (teller) {
      const isNews = event.kind !== 'trust' && !explains(teller.read[event.kind], event);
      const cause = isNews ? teller.pending.findIndex((it) => explains(it, event)) : -1;
      const greeting = teller.pending.findIndex(
        (it) => it.kind === 'greeting' && it.about === node && isSame(it.call, call),
      );
      this.#release(teller.pending, Math.max(cause, greeting) + 1, at_ms);
    }
    // Without the caller's record, a greeting cannot be told from gossip.
    if (call && !this.#hasRecordOf(call.caller, at_ms)) event.call = undefined;
    Object.assign(this.#sources.get(node)?.read ?? {}, { [event.kind]: event });
  }
}
