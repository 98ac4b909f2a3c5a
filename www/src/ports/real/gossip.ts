/** Presents a live ring to the picture of gossip, and remembers the changes that it can replay. */

import { faultsOf, runningIds } from '../../live/observing/faults';
import { channelsOf } from '../../live/observing/transports';
import type { LiveRing } from '../../live/ring';
import type { GossipRecorder } from '../../state/shop/gossip';
import {
  type Absence,
  areSameFaults,
  type Change,
  type Faults,
  type GossipNode,
  type Recording,
  type Topic,
} from '../../state/shop/gossip';
import { tintsOf, turnsOf } from '../../ui/ring/turns';

const FAULTS_MAX = 64;
const DEPARTED_MAX = 8;
/** The page notices a join or a removal within this time, even if it polls a quiet ring. */
const NOTICE_MS = 5_000;
/** The page notices the failures of one command within this time. */
const TOGETHER_MS = 1_000;

/** `turn` is where the ring's picture draws it. */
type PlacedNode = GossipNode & { turn: number };

export class LiveGossip implements GossipRecorder {
  #faults: Faults[] = [];
  #members: PlacedNode[] = [];
  #departed: PlacedNode[] = [];
  #change: Change | undefined;
  #changedAt = 0;
  /** When a report last showed the present members. A hidden page gets none. */
  #reportedAt = 0;
  /** Only the latest recording may read, because the observer returns each entry once. */
  #recording: Recording | undefined;

  constructor(private readonly live: LiveRing) {
    live.on('reported', () => this.#observe());
  }

  #observe(): void {
    const { members, run, isSettled } = this.live;
    const [before, tints, at_ms] = [this.#members, tintsOf(run.snap), this.now()];
    const turns = run.snap && turnsOf(run.snap.ring, Infinity);
    const channels = channelsOf(members);
    this.#members = members.map(({ id, name, zone }, i) => ({
      id,
      name,
      zone,
      tint: tints?.[i] ?? i,
      channel: channels?.[i],
      turn: turns?.[i] ?? i / members.length,
    }));
    const isIn = (nodes: GossipNode[], { id }: GossipNode) => nodes.some((it) => it.id === id);
    const joined = this.#members.findLast((it) => !isIn(before, it));
    const left = before.filter((it) => !isIn(this.#members, it));
    this.#departed = [...this.#departed, ...left]
      .filter((it) => !isIn(this.#members, it))
      .slice(-DEPARTED_MAX);
    const about = (joined ?? left.at(-1))?.name;
    if (about && isSettled && before.length > 0) {
      this.#changedAt = at_ms;
      this.#change = {
        about,
        replay: { kind: joined ? 'join' : 'leave', from_ms: this.#reportedAt - NOTICE_MS },
      };
    }
    this.#reportedAt = Math.max(0, ...members.map(({ observed }) => observed?.reportedAt ?? 0));
    const faults = faultsOf(members, this.#faults.at(-1));
    if (areSameFaults(this.#faults.at(-1), faults)) return;
    // A kill by a key or a script was never on offer, but its node's last heartbeat may still spread.
    const recent = this.#failures().filter(({ from_ms }) => from_ms > at_ms - TOGETHER_MS);
    const killed = members.filter(
      ({ id, state }) => state === 'killed' && this.#faults.at(-1)?.down[id] !== 'crashed',
    );
    const isRecorded = [...recent, ...killed].some(({ id }) => this.#hasHeartbeats(id));
    if (killed[0] && !isRecorded) this.expectKill(killed[0].name);
    this.live.reports?.observer.onGossipFaults(faults);
    // Nodes that are still starting have no fault.
    this.#faults = [...(isSettled ? this.#faults : []), faults].slice(-FAULTS_MAX);
  }

  now(): number {
    return performance.now();
  }

  nodes(): GossipNode[] {
    return [...this.#members, ...this.#departed.map((node) => ({ ...node, hasLeft: true }))].sort(
      (a, b) => a.turn - b.turn,
    );
  }

  latestChange(since_ms = 0): Change | undefined {
    return this.#changedAt >= since_ms ? this.#change : undefined;
  }

  /** Returns the replay of the latest failure that lasts, or else a node that is cut off. */
  latestFault(): Topic | undefined {
    const [cut] = this.#faults.at(-1)?.cuts ?? [];
    const latest = this.#failures().at(-1);
    if (latest) return { about: latest.name, replay: { kind: 'fault', from_ms: latest.from_ms } };
    return cut && { about: this.#members.find(({ id }) => cut.from.includes(id))?.name };
  }

  latestFailure(about?: string): Topic | undefined {
    const all = this.#failures().filter(({ name }) => name === (about ?? name));
    const latest_ms = all.at(-1)?.from_ms ?? 0;
    // Of a data centre's nodes, the one that has been recorded from before its kill shows the most.
    const together = all.filter(({ from_ms }) => from_ms > latest_ms - TOGETHER_MS);
    const failure = together.findLast(({ id }) => this.#hasHeartbeats(id)) ?? all.at(-1);
    if (!failure) return undefined;
    // A node that only the page cannot reach may still be sending heartbeats.
    const kind = failure.absence === 'crashed' ? 'failure' : 'fault';
    return { about: failure.name, replay: { kind, from_ms: failure.from_ms } };
  }

  /** Asks the nodes to record this one's heartbeats, so that its failure can be replayed. */
  expectKill(name: string): void {
    const { isSettled, room, reports } = this.live;
    const member = this.live.member(name);
    if (member && isSettled && !room) reports?.observer.watchHeartbeats(member.id, this.now());
  }

  #hasHeartbeats(node: number): boolean {
    return this.live.reports?.observer.hasHeartbeats(node) ?? false;
  }

  /** Returns the members that are down, in the order of their failures. */
  #failures(): { id: number; name: string; absence: Absence; from_ms: number }[] {
    const { down = {} } = this.#faults.at(-1) ?? {};
    const failures = this.#members.flatMap(({ id, name }) => {
      const first = this.#faults[this.#faults.findLastIndex((it) => !(id in it.down)) + 1];
      const absence = down[id];
      return absence && first ? { id, name, absence, from_ms: first.at_ms } : [];
    });
    return failures.sort((a, b) => a.from_ms - b.from_ms);
  }

  record(about: number, from_ms: number): Recording {
    const first = Math.max(
      0,
      this.#faults.findLastIndex(({ at_ms }) => at_ms <= from_ms),
    );
    const { reports } = this.live;
    reports?.observer.followGossip(about, this.#faults.slice(first), this.now());
    reports?.keepPolling('gossip', true);
    void reports?.refresh();
    const recording: Recording = async () => {
      const isOpen = reports && recording === this.#recording;
      if (!isOpen) return { entries: [], to_ms: Number.NEGATIVE_INFINITY };
      return reports.observer.readGossip(runningIds(this.live.members), this.now());
    };
    this.#recording = recording;
    return recording;
  }

  release(): void {
    this.#recording = undefined;
    this.live.reports?.observer.followGossip(undefined, [], this.now());
    this.live.reports?.keepPolling('gossip', false);
  }
}
