/** Presents a live ring to the picture of gossip, and remembers the changes that it can replay. */

import { GossipRecording } from '../../live/observing/gossip-recording';
import { partitionOf } from '../../live/observing/members';
import { channelsOf } from '../../live/observing/transports';
import type { LiveRing } from '../../live/ring';
import {
  areSameFaults,
  type Faults,
  type GossipNode,
  type Recording,
  type Topic,
} from '../../state/shop/gossip';
import { tintsOf, turnsOf } from '../../ui/ring/turns';
import type { GossipRing } from '../../ui/shop/gossip-ring';

const FAULTS_MAX = 64;
const DEPARTED_MAX = 8;
/** The page notices a join or a removal within this time, even if it polls a quiet ring. */
const NOTICE_MS = 5_000;

/** `turn` is where the ring's picture draws it. */
type PlacedNode = GossipNode & { turn: number };

export class LiveGossip implements GossipRing {
  #faults: Faults[] = [];
  #members: PlacedNode[] = [];
  #departed: PlacedNode[] = [];
  #change: Required<Topic> | undefined;
  #changedAt = 0;
  /** When a report last showed the present members. A hidden page gets none. */
  #reportedAt = 0;
  #recording: GossipRecording | undefined;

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
    const [from = [], to = []] = partitionOf(members)?.sides ?? [];
    // A killed node that is starting again does not report for a moment.
    const wasKilled = (id: number) => this.#faults.at(-1)?.down[id] === 'crashed';
    const down = members.flatMap(({ id, state }) =>
      state === 'up' ? [] : [[id, state === 'killed' || wasKilled(id) ? 'crashed' : state]],
    );
    const cuts = from.length > 0 ? [{ from, to, one_way: false }] : [];
    const faults: Faults = { kind: 'faults', at_ms, cuts, down: Object.fromEntries(down) };
    if (areSameFaults(this.#faults.at(-1), faults)) return;
    // Nodes that are still starting have no fault.
    this.#faults = [...(isSettled ? this.#faults : []), faults].slice(-FAULTS_MAX);
    this.#recording?.onFaults(faults);
  }

  now(): number {
    return performance.now();
  }

  nodes(): GossipNode[] {
    const older = this.#recording?.olderNodes;
    return [
      ...this.#members.map((node) => ({ ...node, isOlder: older?.has(node.id) })),
      ...this.#departed.map((node) => ({ ...node, hasLeft: true })),
    ].sort((a, b) => a.turn - b.turn);
  }

  latestChange(since_ms = 0): Required<Topic> | undefined {
    return this.#changedAt >= since_ms ? this.#change : undefined;
  }

  /** Returns the replay of the latest failure that lasts, or else a node that is cut off. */
  latestFault(): Topic | undefined {
    const { down = {}, cuts: [cut] = [] } = this.#faults.at(-1) ?? {};
    const failures = this.#members.flatMap(({ id, name }) => {
      const first = this.#faults[this.#faults.findLastIndex((it) => !(id in it.down)) + 1];
      return id in down && first
        ? { about: name, replay: { kind: 'fault', from_ms: first.at_ms } as const }
        : [];
    });
    const latest = failures.sort((a, b) => a.replay.from_ms - b.replay.from_ms).at(-1);
    return (
      latest ?? (cut && { about: this.#members.find(({ id }) => cut.from.includes(id))?.name })
    );
  }

  record(about: number, from_ms: number): Recording {
    const first = Math.max(
      0,
      this.#faults.findLastIndex(({ at_ms }) => at_ms <= from_ms),
    );
    const recording = new GossipRecording(about, this.#faults.slice(first));
    this.#recording = recording;
    this.live.reports?.listenToGossip(recording);
    void this.live.reports?.refresh();
    return async () =>
      recording.read(this.live.members.flatMap(({ id, state }) => (state === 'up' ? id : [])));
  }

  release(): void {
    this.#recording = undefined;
    this.live.reports?.listenToGossip(undefined);
  }
}
