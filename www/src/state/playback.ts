/** Controls virtual time: play, pause, step and seek, and when the next frame is drawn. */

import type { LogEvent, StepKind } from '../engine/types';
import { Beats } from './beats';
import type { Goal } from './content/format';
import { Emitter } from './emitter';
import { Player } from './player';
import { CALM_MS, restMs } from './rest';
import type { RunStore } from './run-store';
import { seekMoment } from './seek-moment';
import type { Session } from './session';
import { isShop } from './shop/scenario';
import { telling } from './telling';
import type { UiState } from './ui-state';

/** Events within this many seconds on screen compete for one caption. */
const CAPTION_S = 0.6;

/** `seek` says that another time was chosen, and `rate` another speed. */
export class Playback extends Emitter<'play' | 'pause' | 'goal' | 'seek' | 'rate'> {
  readonly player: Player;
  readonly beats: Beats;
  /** Called on every animation frame, in no particular order. */
  readonly drawers = new Set<(realMs: number) => void>();
  stepBy: StepKind = 'event';
  /** Where the current lesson step ends. Reaching it during play emits `goal`. */
  goal: Goal | null = null;
  #changedAt = 0;

  constructor(
    private readonly run: RunStore,
    private readonly ui: UiState,
    private readonly session: Session,
  ) {
    super();
    this.beats = new Beats({ run, ui, session, playback: this });
    this.player = new Player({
      now: () => run.frame.now,
      until: () => this.limit,
      tick: async (to) => {
        if (await this.advance(to)) this.emit('goal');
      },
      draw: (realMs) => {
        session.refresh(realMs);
        for (const draw of this.drawers) draw(realMs);
      },
      restMs: () => this.#restMs(),
      lagChanged: () => ui.changed(),
    });
    ui.on('change', () => {
      this.#changedAt = performance.now();
      // During play the next frame is already scheduled.
      if (!this.player.playing) this.player.wake();
    });
    session.on('crashed', () => void this.player.pause());
    session.on('moved', () => {
      if (run.frame.now < run.frame.until || !this.player.playing) return;
      this.player.playing = false;
      ui.changed();
    });
  }

  /** The time at which play stops: the goal's, or the end of the scenario. */
  get limit(): number {
    return Math.min(this.run.frame.until, this.goal?.at_ms ?? Infinity);
  }

  /** Whether time is running with only background traffic in flight. */
  get isCalm(): boolean {
    return this.#restMs() === CALM_MS;
  }

  /** Plays at the fixed speed. */
  play(): void {
    if (this.run.fatal) return;
    this.beats.stop();
    this.player.play();
    this.emit('play');
    this.ui.changed();
  }

  /** Plays in the chosen mode: step by step, or at the fixed speed. */
  go(): void {
    if (this.beats.isChosen) this.ui.guard(this.beats.go());
    else this.play();
  }

  async pause(): Promise<void> {
    this.emit('pause');
    await this.hold();
  }

  /** Pauses on behalf of a guide. Unlike the user's pause, this does not end autoplay. */
  async hold(): Promise<void> {
    await this.#halt();
    await this.session.pull();
  }

  setRate(rate: number): void {
    this.emit('rate');
    this.player.rate = rate;
    this.beats.isChosen = false;
    this.ui.changed();
  }

  /** Returns false if there was nothing left to step to. */
  async step(by: StepKind = this.stepBy): Promise<boolean> {
    this.emit('seek');
    await this.#halt();
    return (await this.session.move('step', { by })).moved;
  }

  async back(): Promise<void> {
    this.emit('seek');
    await this.#halt();
    await this.session.move('back', {});
  }

  /** Jumps to the previous or the next notable event. */
  async marker(direction: -1 | 1): Promise<void> {
    this.emit('seek');
    await this.#halt();
    await this.session.pull();
    const { frame, marks } = this.run;
    if (direction < 0) {
      const previous = marks.findLast((event) => event.notable && event.at_ms < frame.now - 1e-6);
      return this.seek(previous?.at_ms ?? 0);
    }
    await this.session.move('next', { from: frame.nextEvent });
  }

  seek(ms: number): Promise<void> {
    this.emit('seek');
    this.beats.stop();
    return this.goTo(ms);
  }

  /** Seeks without cancelling the step that Next is animating. */
  goTo(ms: number): Promise<void> {
    return this.whilePaused(async () => {
      this.session.take(await this.session.seek(Math.max(0, ms)));
      await this.session.pull();
    });
  }

  /** Goes to a moment of another script of the same ring. The selection and the guide stay. */
  async returnTo(
    script: { scenario: string; given: number; digest: string },
    ms: number,
  ): Promise<void> {
    const { run, session } = this;
    const { scenario, given, digest } = script;
    await this.#halt();
    const turned = await session.ask('turn', { scenario, given, at_ms: 0 });
    const moved = await seekMoment(session, ms, digest);
    run.reset();
    run.acted = true;
    session.take({ ...turned, ...moved });
    await session.pull();
  }

  /** Runs one time slice towards `to`. Returns whether it reached the goal. */
  async advance(to: number): Promise<boolean> {
    const { goal } = this;
    const until = goal?.until && JSON.stringify(goal.until);
    const moved = await this.session.ask('tick', { to, until });
    this.session.take(moved);
    if (!goal || goal !== this.goal) return false;
    // The engine rounds a time to nanoseconds.
    return moved.met || this.run.frame.now + 1e-6 > (goal.at_ms ?? Infinity);
  }

  /** Suspends play during `work`, and resumes it even if the work fails. */
  async whilePaused(work: () => Promise<unknown>): Promise<void> {
    const { playing } = this.player;
    await this.player.pause();
    try {
      await work();
    } finally {
      if (playing && !this.run.fatal) this.player.play();
    }
  }

  /** The caption: the text of the most significant recent event. */
  sentence(events: readonly LogEvent[] = this.run.marks): string {
    const windowMs = Math.max(20, Math.min(2000, this.player.rate * CAPTION_S));
    return this.beats.text || (telling(events, windowMs)?.text ?? '');
  }

  #halt(): Promise<void> {
    this.beats.stop();
    return this.player.pause();
  }

  #restMs(): number {
    // Frames are capped in length, so resting between them would fall behind real time.
    if (this.player.playing && isShop(this.run)) return 0;
    return restMs({
      playing: this.player.playing,
      waiting: this.session.isBehind,
      sinceChangeMs: performance.now() - this.#changedAt,
      frame: this.run.frame,
    });
  }
}
