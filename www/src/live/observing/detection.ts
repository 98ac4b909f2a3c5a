/** Follows, in the nodes' own reports, how they notice the kill and the return of a member. */

import { DIGEST_KIND } from '../../engine/frame';
import type { Reports, Step } from '../../engine/peer/reports';
import type { GossipRules } from '../../engine/types';
import { CART } from '../../state/content/scenarios';
import {
  byInterest,
  type Detection,
  EXCHANGE_MS,
  type Followed,
  isSuspectedByAll,
  limitOf,
  type Opinion,
  type Outage,
  opinionOf,
} from '../../state/detection';
import { Knowledge } from '../../state/gossip-knowledge';
import { areSameFaults, type Faults } from '../../state/shop/gossip';
import { faultsOf } from './faults';
import { GossipRecording } from './gossip-recording';
import type { Member } from './members';
import type { Replay } from './replay';

/** A hold has stopped the nodes' clocks for `heldMs` in all, since `beganAt`. */
export interface Hold {
  readonly beganAt: number;
  readonly heldMs: number;
}

interface WatchedRing {
  readonly reports: Reports | null;
  readonly members: readonly Member[];
  readonly replay: Pick<Replay, 'handoff'>;
  readonly held: Hold | undefined;
  readonly isSettled: boolean;
  /** Whether the picture is the one of Ann's cart. */
  readonly isNarrated: boolean;
}

interface Track extends Outage {
  id: number;
  recording: GossipRecording;
  knowledge: Knowledge;
  recorded_ms: number;
  deliveredBy: Set<string>;
  isListening: boolean;
}

const HOLDS_MAX = 64;
const EXCHANGES_MAX = 128;
/** The news of a return is drawn for this long. */
const ARRIVAL_MS = 3_000;

export class LiveDetection {
  /** Each member's latest outage, since the last kill that found all nodes up. */
  readonly #tracks = new Map<number, Track>();
  #followed: Track[] = [];
  #faults: Faults | undefined;
  #rules: GossipRules | undefined;
  #holds: Hold[] = [];
  #exchanges: { from: number; to: number; at_ms: number }[] = [];

  constructor(private readonly live: WatchedRing) {}

  get current(): Detection | undefined {
    if (!this.live.isNarrated) return undefined;
    const followed = this.#followed.map((track) => this.#followedOf(track));
    const [first] = followed;
    const limit_ms = limitOf(this.#rules);
    const isSilent = first?.isDown && limit_ms && !isSuspectedByAll(first);
    const exchanges = this.#exchanges
      .map(({ from, to, at_ms }) => ({
        from: this.#nameOf(from),
        to: this.#nameOf(to),
        age_ms: this.#ageOf(at_ms),
      }))
      .filter(({ age_ms }) => age_ms < EXCHANGE_MS);
    const recent_ms = performance.now() - ARRIVAL_MS;
    return { followed, silent: isSilent ? first : undefined, limit_ms, exchanges, recent_ms };
  }

  /** Whether the picture has this member's marks. */
  follows(name: string): boolean {
    return this.#followed.some((track) => track.name === name);
  }

  /** Takes one node's events. */
  onSteps(steps: readonly Step[]): void {
    if (this.#followed.length === 0) return;
    const sends = steps.flatMap(({ node, at, event: { detail } }) =>
      detail.type === 'send'
        ? { from: node, to: detail.message.peer, kind: detail.message.kind, at_ms: at }
        : [],
    );
    // A greeting is the same message, but a probe of its running receiver goes with it.
    const isGreeting = ({ to, at_ms }: (typeof sends)[number]): boolean =>
      !(to in (this.#faults?.down ?? {})) &&
      sends.some((other) => other.to === to && other.at_ms === at_ms && other.kind !== DIGEST_KIND);
    const exchanges = sends.filter((send) => send.kind === DIGEST_KIND && !isGreeting(send));
    this.#exchanges = [...this.#exchanges, ...exchanges].slice(-EXCHANGES_MAX);
  }

  /** Call it when the members have reported. */
  update(): void {
    const { members, held, isSettled, isNarrated } = this.live;
    if (!isSettled) return;
    if (held && this.#holds.at(-1) !== held) this.#holds = [...this.#holds, held].slice(-HOLDS_MAX);
    this.#noteFaults();
    const replicas = members.find(({ observed }) => observed?.key?.key === CART)?.observed?.key;
    const names = replicas?.replicas.map(this.#nameOf) ?? [];
    this.#followed = isNarrated ? byInterest([...this.#tracks.values()], names) : [];
    for (const track of this.#followed) this.#read(track);
    for (const track of this.#tracks.values())
      this.#listen(track, this.#followed.includes(track) && !this.#isAtRest(track));
  }

  #noteFaults(): void {
    const { members } = this.live;
    const faults = faultsOf(members, this.#faults);
    const isMember = ({ id }: Track): boolean => members.some((member) => member.id === id);
    for (const track of this.#tracks.values()) if (!isMember(track)) this.#drop(track);
    if (areSameFaults(this.#faults, faults)) return;
    const killed = members.filter(
      ({ id }) => faults.down[id] === 'crashed' && this.#faults?.down[id] !== 'crashed',
    );
    const wereAllUp = [...this.#tracks.values()].every(({ to_ms }) => to_ms !== undefined);
    this.#faults = faults;
    for (const track of this.#tracks.values()) {
      const isReplaced = killed.some(({ id }) => wereAllUp || id === track.id);
      if (isReplaced) this.#drop(track);
      else track.recording.onFaults(faults);
      if (!(track.id in faults.down)) track.to_ms ??= faults.at_ms;
    }
    for (const { id, name } of killed) {
      this.#tracks.set(id, {
        id,
        name,
        from_ms: faults.at_ms,
        recording: new GossipRecording(id, [faults]),
        knowledge: new Knowledge(id),
        recorded_ms: Number.NEGATIVE_INFINITY,
        deliveredBy: new Set(),
        isListening: false,
      });
    }
  }

  #drop(track: Track): void {
    this.#listen(track, false);
    this.#tracks.delete(track.id);
  }

  #listen(track: Track, isWanted: boolean): void {
    if (track.isListening === isWanted) return;
    track.isListening = isWanted;
    this.live.reports?.listenToGossip(isWanted ? track.recording : undefined, `outage ${track.id}`);
  }

  #read(track: Track): void {
    const { entries, to_ms, rules } = track.recording.read(this.#running.map(({ id }) => id));
    for (const entry of entries) track.knowledge.apply(entry);
    track.recorded_ms = to_ms;
    this.#rules = rules ?? this.#rules;
    const { handoff } = this.live.replay;
    if (handoff?.key === CART && handoff.to === track.id && handoff.shownAt > track.from_ms)
      track.deliveredBy.add(this.#nameOf(handoff.from));
  }

  /** Once the record has every node's final opinion, the nodes need not be asked for it. */
  #isAtRest(track: Track): boolean {
    const { isDown, opinions } = this.#followedOf(track);
    return opinions.every(
      ({ isPending, suspicion }) => !isPending && Boolean(suspicion) === isDown,
    );
  }

  #followedOf(track: Track): Followed {
    const { id, name, to_ms, recorded_ms, deliveredBy } = track;
    const others = this.#running.filter((member) => member.id !== id);
    const opinions = others.map((member) => this.#opinionOf(track, member));
    return {
      name,
      isDown: to_ms === undefined,
      recorded_ms,
      opinions,
      deliveredBy: [...deliveredBy],
    };
  }

  /**
   * The record waits for the slowest node, whereas a handoff is drawn from its holder's report alone.
   * So a suspicion ends with that report, and no hint is seen to leave under a mark.
   */
  #opinionOf({ id, knowledge, from_ms, to_ms, recorded_ms }: Track, member: Member): Opinion {
    const reading = { knowledge, from_ms, nameOf: this.#nameOf, ageOf: this.#ageOf };
    const opinion = opinionOf(member.id, reading);
    const suspects = member.observed?.report?.node?.suspects.includes(id) ?? false;
    const isPending = suspects !== Boolean(opinion.suspicion) || recorded_ms < (to_ms ?? from_ms);
    return { ...opinion, suspicion: suspects ? opinion.suspicion : undefined, isPending };
  }

  get #running(): Member[] {
    return this.live.members.filter(({ state }) => state === 'up');
  }

  #nameOf = (id: number): string => this.live.reports?.names.get(id) ?? 'another node';

  /** Leaves out the time for which the nodes' clocks have stood still since then. */
  #ageOf = (at_ms: number): number => {
    const heldSince = ({ beganAt, heldMs }: Hold): number =>
      Math.max(0, heldMs - Math.max(0, at_ms - beganAt));
    return this.#holds.reduce((age, hold) => age - heldSince(hold), performance.now() - at_ms);
  };
}
