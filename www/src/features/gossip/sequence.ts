/**
 * Cuts a recording into frames.
 *
 *   heartbeat ──▶ a recent heartbeat ──▶ …     a frame for each node that hears it
 *       │ a fault begins or ends   ▲
 *       └────────▶ fault ──────────┘           a frame for each second, until it has settled
 *
 * A replay shows one earlier join, removal or fault in the same way, and then ends. That of a
 * failure has two parts, in the order of time:
 *
 *   last-heartbeat ──▶ fault                   the node stops during the first, or between them
 */

import type { GossipEvent, GossipRules } from '../../engine/types';
import { Knowledge } from '../../state/gossip-knowledge';
import type {
  GossipEntry,
  GossipNode,
  GossipRecorder,
  Recording,
  Topic,
} from '../../state/shop/gossip';
import { type Frame, frameOf, isComplete } from './frame';
import { lastHeartbeatOf } from './last-heartbeat';
import { Spread } from './spread';

export const SECOND_MS = 1_000;
/** A fault that is at most this old when the picture opens is shown from its beginning. */
const RECENT_MS = 3_000;
/** Enough gossip rounds for news to reach a thousand nodes. */
const ROUNDS = 12;
/** A large ring shows several hearings in one frame, so that a spread has about this many. */
const FRAMES = 14;
/** A last heartbeat is only the first part of its replay. */
const LAST_HEARTBEAT_FRAMES = 6;
/** The last messages of a node that has stopped arrive within this time. */
const ARRIVAL_MS = 500;
/** While the picture is paused, real nodes go on. Beyond this, the oldest entries are skipped. */
const PENDING_MAX = 50_000;

export class Sequence {
  readonly #recording: Recording;
  readonly #knowledge: Knowledge;
  #spread: Spread;
  #phase: Frame['phase'] | undefined;
  #pending: GossipEntry[] = [];
  #at_ms: number;
  #recorded_ms = Number.NEGATIVE_INFINITY;
  #rules: GossipRules | undefined;
  #hasEnded = false;

  constructor(
    private readonly ring: GossipRecorder,
    readonly subject: GossipNode,
    readonly replay?: Topic['replay'],
    readonly from_ms = replay?.from_ms ?? ring.now(),
  ) {
    this.#at_ms = from_ms;
    this.#recording = ring.record(subject.id, this.#at_ms - RECENT_MS);
    this.#knowledge = new Knowledge(subject.id);
    this.#spread = new Spread('heartbeat', this.#at_ms, this.#knowledge);
  }

  /** Only a replay ends. */
  get isOver(): boolean {
    return this.replay !== undefined && this.#phase === 'settled' && !this.#isLastHeartbeat;
  }

  /** Returns whether a fault has begun or ended, which the next frame will show. */
  async isInterrupted(): Promise<boolean> {
    await this.#read(this.#at_ms);
    return this.#interruption() >= 0;
  }

  /**
   * Returns null while real nodes have yet to report the frame. With `keepsUp`, a fault's frames
   * stay in the present.
   */
  async next(keepsUp = false): Promise<Frame | null> {
    await this.#read(this.#at_ms);
    if (!this.#phase && this.replay?.kind === 'failure') return this.#beginFailure();
    if (!this.#phase) return this.#recorded_ms < this.#at_ms ? null : this.#begin();
    if (this.#isLastHeartbeat && this.#phase === 'settled') return this.#openSilence();
    if (this.#interruption() >= 0) return this.#openFault(this.#interruption());
    if (this.#phase === 'settled' && !this.#knowledge.isDown) this.#awaitHeartbeat();
    let frame: Frame | null;
    if (this.#spread.kind === 'fault') frame = await this.#nextSecond(keepsUp && !this.replay);
    else frame = await (this.#phase === 'waiting' ? this.#firstNews() : this.#nextHearings());
    const isOver = this.#hasEnded && this.#interruption() < 0;
    return frame ?? (isOver ? { ...this.#frame(this.#phase), phase: 'ended' } : null);
  }

  async #begin(): Promise<Frame> {
    const [kind, start_ms] = [this.replay?.kind, this.#at_ms];
    const isKnown = (it: GossipEntry) => it.kind === 'faults' && (!kind || it.at_ms <= start_ms);
    // The first entry of faults is no change, but the state at the beginning.
    const first = this.#pending.findIndex(isKnown);
    this.#skip(first + 1);
    if (kind === 'join' || kind === 'leave') {
      while ((this.#pending[0]?.at_ms ?? Infinity) < start_ms) this.#skip(1);
      this.#spread = new Spread(kind, start_ms, this.#knowledge);
    } else {
      const change = this.#pending.findLastIndex(isKnown);
      if (change >= 0 || kind || this.#knowledge.isDown) return this.#openFault(change);
      this.#awaitHeartbeat();
    }
    return (await this.#firstNews()) ?? this.#frame('waiting');
  }

  /** Without a record of the last heartbeat, the replay begins with the fault. */
  async #beginFailure(): Promise<Frame | null> {
    const arrived_ms = this.from_ms + ARRIVAL_MS;
    await this.#read(arrived_ms);
    if (this.#recorded_ms < arrived_ms && !this.#hasEnded) return null;
    const first = lastHeartbeatOf(this.subject.id, this.#pending);
    if (!first) return this.#begin();
    this.#at_ms = first.at_ms;
    this.#skip(this.#pending.indexOf(first));
    this.#spread = Spread.ofLastHeartbeat(this.#knowledge, first);
    const isOwn = first.from === this.subject.id && !this.#knowledge.isDown;
    if (isOwn && !this.#spread.heard.has(this.subject.id)) {
      // A real node may be killed before it has reported the number that it has sent.
      const { kind, about, at_ms, heartbeat } = first;
      const cause = { by: 'command', means: 'command' } as const;
      this.#pending.unshift({ kind, about, at_ms, heartbeat, node: about, ...cause });
    }
    const opening = this.#pending[0] as GossipEvent;
    this.#skip(1);
    return this.#frame('opening', [opening]);
  }

  /** Goes on from the last heartbeat to the suspicions, some of which have begun meanwhile. */
  #openSilence(): Frame {
    const stop = this.#pending.findIndex((entry) => this.#isStop(entry));
    if (stop >= 0) return this.#openFault(stop);
    const faults = { ...this.#knowledge.faults, at_ms: this.from_ms };
    this.#spread = Spread.ofChange(this.#knowledge, faults);
    return { ...this.#frame('opening'), newSince_ms: this.from_ms - SECOND_MS };
  }

  get #isLastHeartbeat(): boolean {
    return this.#spread.kind === 'last-heartbeat';
  }

  /** Whether the followed node stops with this entry, while its last heartbeat is being shown. */
  #isStop(entry: GossipEntry | undefined): boolean {
    const isDown = entry?.kind === 'faults' && this.subject.id in entry.down;
    return isDown && this.#isLastHeartbeat && !this.#knowledge.isDown;
  }

  #awaitHeartbeat(): void {
    this.#skip(this.#pending.length);
    this.#spread = new Spread('heartbeat', this.#at_ms, this.#knowledge, true);
    this.#phase = 'waiting';
  }

  /** Shows the pending change of faults at this index, or with -1 the faults that are in effect. */
  #openFault(index: number): Frame {
    this.#skip(
      index < 0 ? this.#pending.findLastIndex((it) => it.at_ms <= this.#at_ms) + 1 : index,
    );
    const change = index < 0 ? undefined : this.#pending.shift();
    const faults =
      change?.kind === 'faults' ? change : { ...this.#knowledge.faults, at_ms: this.#at_ms };
    this.#at_ms = faults.at_ms;
    this.#spread = Spread.ofChange(this.#knowledge, faults);
    return this.#frame('opening');
  }

  async #firstNews(): Promise<Frame | null> {
    const spread = this.#spread;
    const news = await this.#newsBy(Math.max(this.#deadline_ms, this.#recorded_ms));
    if (!news || news === 'none') return news && this.#frame('settled');
    spread.from_ms = news.at_ms;
    this.#skip(1);
    return this.#frame('opening', [news]);
  }

  async #nextHearings(): Promise<Frame | null> {
    const fresh: GossipEvent[] = [];
    const isGreeting = (event?: GossipEvent) => event?.means === 'greeting';
    let frame = this.#frame('spreading');
    const frames = this.#isLastHeartbeat ? LAST_HEARTBEAT_FRAMES : FRAMES;
    const size = Math.ceil(frame.audience.length / frames);
    // Greetings leave at the same moment, so they share a frame.
    while (!isComplete(frame) && (fresh.length < size || isGreeting(fresh.at(-1)))) {
      const news = await this.#newsBy(this.#deadline_ms);
      if (!news && fresh.length === 0) return this.#nextStop();
      if (!news || news === 'none' || (fresh.length >= size && !isGreeting(news))) break;
      fresh.push(news);
      this.#skip(1);
      frame = this.#frame('spreading', fresh);
    }
    return fresh.length > 0 ? frame : this.#frame('settled');
  }

  /** The followed node's stop has a frame of its own. Returns null unless that comes next. */
  #nextStop(): Frame | null {
    if (!this.#isStop(this.#pending[0])) return null;
    this.#skip(1);
    return this.#frame('spreading');
  }

  async #nextSecond(keepsUp: boolean): Promise<Frame | null> {
    const to_ms = Math.max(this.#at_ms + SECOND_MS, keepsUp ? this.#recorded_ms : -Infinity);
    await this.#read(to_ms);
    if (this.#recorded_ms < to_ms || this.#interruption() >= 0) return null;
    const before = new Set(this.#spread.heard.values());
    this.#skip(this.#pending.findLastIndex(({ at_ms }) => at_ms <= to_ms) + 1);
    this.#at_ms = to_ms;
    const fresh = [...this.#spread.heard.values()].filter((event) => !before.has(event));
    const frame = this.#frame('spreading', fresh);
    const patience_ms = this.#rules?.judges_age ? this.#rules.suspect_after_ms : 0;
    const isSettled = isComplete(frame) || to_ms >= this.#deadline_ms + patience_ms;
    return isSettled ? this.#frame('settled', fresh) : frame;
  }

  /** Skips to the next hearing. Returns null if it is not recorded yet, or a fault comes first. */
  async #newsBy(limit_ms: number): Promise<GossipEvent | 'none' | null> {
    for (;;) {
      const [[entry], recorded_ms] = [this.#pending, this.#recorded_ms];
      if (entry ? entry.at_ms > limit_ms : recorded_ms >= limit_ms) break;
      if (entry && this.#spread.isNews(entry)) return entry;
      if (this.#isStop(entry)) return null;
      if (entry) this.#skip(1);
      else {
        await this.#read(recorded_ms + this.#interval_ms / 4);
        if (this.#recorded_ms <= recorded_ms || this.#interruption() >= 0) return null;
      }
    }
    this.#at_ms = Math.max(this.#at_ms, limit_ms);
    return 'none';
  }

  get #interval_ms(): number {
    return this.#rules?.interval_ms ?? SECOND_MS;
  }

  get #deadline_ms(): number {
    return this.#spread.from_ms + ROUNDS * this.#interval_ms;
  }

  /** Returns the index of the latest pending change of faults. A replay ignores them. */
  #interruption(): number {
    return this.replay ? -1 : this.#pending.findLastIndex(({ kind }) => kind === 'faults');
  }

  async #read(to_ms: number): Promise<void> {
    const { entries, rules, hasEnded = false, ...batch } = await this.#recording(to_ms);
    this.#pending = this.#pending.concat(entries);
    [this.#recorded_ms, this.#rules, this.#hasEnded] = [batch.to_ms, rules, hasEnded];
    this.#skip(this.#pending.length - PENDING_MAX);
  }

  /** Applies this many pending entries. */
  #skip(count: number): void {
    for (const entry of this.#pending.splice(0, count)) {
      this.#knowledge.apply(entry);
      this.#spread.add(entry);
      this.#at_ms = Math.max(this.#at_ms, entry.at_ms);
    }
  }

  #frame(phase: Frame['phase'], fresh: readonly GossipEvent[] = []): Frame {
    this.#phase = phase;
    return frameOf({
      phase,
      fresh,
      subject: this.subject,
      members: this.ring.nodes(),
      knowledge: this.#knowledge,
      spread: this.#spread,
      isReplay: this.replay !== undefined,
      at_ms: this.#at_ms,
      newSince_ms: this.#at_ms - SECOND_MS,
      rules: this.#rules,
    });
  }
}
