/** Shows the frames of a topic one after another, and lets the user pause and step. */

import { isSame } from '../../state/same';
import type { GossipRecorder } from '../../state/shop/gossip';
import { type GossipNode, isChange, type Position, type Topic } from '../../state/shop/gossip';
import { type Frame, isAboutSilence } from './frame';
import { SECOND_MS, Sequence } from './sequence';

export interface PlayerHost {
  isVisible(): boolean;
  changed(): void;
  failed(error: unknown): void;
}

const TICK_MS = 100;
/** Real nodes stop recording soon after a hidden page has stopped polling. */
const AWAY_MS = 3_000;
/** How far the user can step back. */
const FRAMES_MAX = 60;
/** A join or removal that is at most this old, and has not been shown, comes before a heartbeat. */
const RECENT_CHANGE_MS = 60_000;
/** The time to read each kind of frame. */
const HOLD_MS: Record<Frame['phase'], number> = {
  waiting: 0,
  opening: 3_500,
  spreading: 1_800,
  settled: 4_500,
  ended: Number.POSITIVE_INFINITY,
};

function holdMs(frame: Frame): number {
  // These frames tell of a failure, or of the suspicions that a last heartbeat has left out.
  const isStop = frame.kind === 'last-heartbeat' && !frame.hearings.some((it) => it.isFresh);
  const isFirst = frame.isReplay && frame.phase === 'opening';
  if (isFirst || isStop) return HOLD_MS.opening;
  const isRunning = frame.phase === 'settled' ? isAboutSilence(frame) : frame.phase !== 'ended';
  return frame.kind === 'fault' && isRunning ? SECOND_MS : HOLD_MS[frame.phase];
}

const hasReached = (frame: Frame, { at_ms, phase, heard }: Position): boolean =>
  frame.at_ms === at_ms
    ? frame.phase === phase && frame.hearings.length >= heard
    : frame.at_ms > at_ms;

export class Player {
  isPlaying = true;
  #sequence: Sequence | null = null;
  #frames: Frame[] = [];
  #at = -1;
  /** The last picture of the previous topic, which stays until the first new one is ready. */
  #leftover: Frame | undefined;
  #shownAt = 0;
  /** How many frames the user has asked for that have not been made yet. */
  #wanted = 0;
  #shownChange: Topic | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isTicking = false;
  /** The node whose heartbeat was followed last. A join or removal returns to it. */
  #usual: string | undefined;
  #visibleAt = 0;
  /** Whether the recording may have a gap. */
  #wasAway = false;
  /** The frame that a link has asked for. It may lie before the ring's present. */
  #linked: Position | undefined;

  constructor(
    private readonly ring: GossipRecorder,
    private readonly host: PlayerHost,
  ) {}

  get topic(): Topic | null {
    const { subject, replay } = this.#sequence ?? {};
    return subject ? { about: subject.name, ...(replay && { replay }) } : null;
  }

  get frame(): Frame | undefined {
    return this.#frames[this.#at];
  }

  get position(): Position | undefined {
    const [{ frame }, from_ms] = [this, this.#sequence?.from_ms];
    if (!frame || frame === this.#leftover || from_ms === undefined) return this.#linked;
    return { from_ms, at_ms: frame.at_ms, phase: frame.phase, heard: frame.hearings.length };
  }

  get isAtFirst(): boolean {
    return this.#at <= 0;
  }

  get isAtNewest(): boolean {
    return this.#at === this.#frames.length - 1;
  }

  /** A node that is down comes before any other news, and its picture begins before its failure. */
  follow(topic?: Topic, position?: Position): void {
    const failure = topic?.replay || position ? undefined : this.ring.latestFailure(topic?.about);
    this.#follow(failure ?? topic ?? this.#unshownChange() ?? {}, position);
  }

  #follow(topic: Topic, position?: Position): void {
    const nodes = this.ring.nodes();
    const members = nodes.filter(({ hasLeft }) => !hasLeft);
    const named = (topic.replay ? nodes : members).find(({ name }) => name === topic.about);
    const subject: GossipNode | undefined =
      named ?? members.find(({ name }) => name === 'E') ?? members[0];
    if (!subject) throw new Error('No node has reported yet. Try again in a moment.');
    this.#linked = named && position;
    this.#sequence = new Sequence(this.ring, subject, named && topic.replay, this.#linked?.from_ms);
    this.#shownChange = this.ring.latestChange();
    if (!isChange(topic)) this.#usual = subject.name;
    [this.#visibleAt, this.#wasAway] = [performance.now(), false];
    this.#leftover = this.frame;
    this.#frames = this.frame ? [this.frame] : [];
    [this.#at, this.#wanted, this.isPlaying] = [this.#frames.length - 1, 1, !this.#linked];
    this.#tickNow();
  }

  stop(): void {
    clearTimeout(this.#timer);
    [this.#sequence, this.#frames, this.#at] = [null, [], -1];
  }

  /** Plays the present, so that the effect of an action is seen. */
  showPresent(): void {
    if (this.#sequence?.replay || this.#linked) this.#follow({ about: this.#usual });
    this.isPlaying = true;
  }

  toggle(): void {
    this.isPlaying = !this.isPlaying;
    this.#shownAt = Number.NEGATIVE_INFINITY;
    this.#tickNow();
  }

  move(by: -1 | 1): void {
    this.isPlaying = false;
    if (by > 0 && this.isAtNewest) this.#wanted = Math.min(FRAMES_MAX, this.#wanted + 1);
    else if (by > 0 || !this.isAtFirst) [this.#at, this.#wanted] = [this.#at + by, 0];
    this.#tickNow();
  }

  #unshownChange(): Topic | undefined {
    const change = this.ring.latestChange(this.ring.now() - RECENT_CHANGE_MS);
    return isSame(change, this.#shownChange) ? undefined : change;
  }

  #tickNow(): void {
    this.host.changed();
    void this.#tick();
  }

  #tick = async (): Promise<void> => {
    const sequence = this.#sequence;
    if (this.#isTicking || !sequence) return;
    clearTimeout(this.#timer);
    this.#isTicking = true;
    try {
      if (this.host.isVisible()) {
        await this.#advance(sequence);
        this.#visibleAt = performance.now();
      } else this.#wasAway ||= performance.now() > this.#visibleAt + AWAY_MS;
    } catch (error) {
      if (sequence === this.#sequence) this.host.failed(error);
    }
    this.#isTicking = false;
    if (this.#sequence) this.#timer = setTimeout(this.#tick, TICK_MS);
  };

  async #advance(sequence: Sequence): Promise<void> {
    if (this.#linked && this.frame === this.#leftover) return this.#skipTo(this.#linked, sequence);
    const change = (!sequence.replay || sequence.isOver) && this.#unshownChange();
    // Even a paused picture must not go on with a node that has been removed.
    if (change && (this.isPlaying || change.about === sequence.subject.name))
      return this.#follow(change);
    // Somebody else has restarted or removed the node.
    const { name } = sequence.subject;
    if (sequence.replay?.kind === 'failure' && !this.ring.latestFailure(name))
      return this.#follow(this.#unshownChange() ?? { about: name });
    const isInterrupted = await sequence.isInterrupted();
    const { frame, isPlaying } = this;
    const isDue = isPlaying && (!frame || performance.now() >= this.#shownAt + holdMs(frame));
    if (sequence !== this.#sequence || !(isDue || isInterrupted || this.#wanted > 0)) return;
    if (!isInterrupted && !this.isAtNewest) return this.#show(this.#at + 1);
    if (sequence.isOver || (this.#wasAway && !sequence.replay)) {
      this.#follow({ about: this.#usual });
      this.isPlaying = isPlaying;
      return;
    }
    const next = await sequence.next(isPlaying);
    if (!next || sequence !== this.#sequence) return;
    this.#append([next]);
    this.#wanted = Math.max(0, this.#wanted - 1);
    if (sequence.isOver) this.isPlaying = false;
    this.#show(this.#frames.length - 1);
  }

  async #skipTo(position: Position, sequence: Sequence): Promise<void> {
    let frames: Frame[] = [];
    for (;;) {
      // A fault that interrupts a frame makes the next one.
      const next = (await sequence.next()) ?? (await sequence.next());
      if (sequence !== this.#sequence) return;
      if (next) frames = [...frames.slice(1 - FRAMES_MAX), next];
      if (!next || next.phase === 'ended' || sequence.isOver || hasReached(next, position)) break;
    }
    this.#append(frames);
    this.#wanted = 0;
    this.#show(this.#frames.length - 1);
  }

  #append(frames: readonly Frame[]): void {
    if (this.#frames[0] === this.#leftover) this.#frames = [];
    for (const next of frames) {
      // A dead node's picture only ages, which is not worth a step back.
      const isRepeat = next.phase === this.#frames.at(-1)?.phase && next.phase !== 'spreading';
      this.#frames = [...this.#frames.slice(1 - FRAMES_MAX, isRepeat ? -1 : undefined), next];
    }
  }

  #show(index: number): void {
    [this.#at, this.#shownAt] = [index, performance.now()];
    this.host.changed();
  }
}
