/** Slows time and follows one write through a fault, and later its hint to the intended replica. */

import type { App } from '../../state/app';
import type { Way } from '../../state/player';
import { type Hint, hintOf, hintSteps, type Step, writeSteps } from './follow-steps';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

/** On-screen times: the move to a step, and the time to read it, plus so much for each letter. */
const MOVE_MS = 900;
const READ_MS = 1200;
const LETTER_MS = 28;
/** The engine counts whole nanoseconds, so this reaches past an instant despite rounding. */
const PAST_MS = 1e-4;

function glide(from: number, to: number): Way {
  let elapsed = 0;
  return {
    after(realMs) {
      elapsed += realMs;
      return from + (to - from) * Math.min(1, elapsed / MOVE_MS);
    },
    get isOver() {
      return elapsed >= MOVE_MS;
    },
  };
}

export class Follower {
  /** The steps being shown; empty if nothing is followed. */
  steps: readonly Step[] = [];
  at = 0;
  /** The hint that the followed write has left. */
  #hint: Hint | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isMoving = false;

  constructor(private readonly app: Deps) {
    const { ui, playback, session } = app;
    playback.on('play', () => this.#close());
    playback.on('pause', () => {
      // After a pause, only the Next button moves on.
      ui.isSpotlightMoving = false;
      clearTimeout(this.#timer);
    });
    ui.on('reset', () => {
      this.#hint = null;
      this.#close();
    });
    ui.on('command', () => this.stop());
    // The user has moved the playhead.
    session.on('moved', () => {
      const { now } = app.run.frame;
      const [before, step] = [this.steps[this.at - 1] ?? this.steps[0], this.steps[this.at]];
      if (!before || !step || (now > before.at_ms - 1 && now < step.at_ms + 1)) return;
      this.#close();
    });
  }

  get step(): Step | undefined {
    return this.steps[this.at];
  }

  /** The followed write's hint, while its holder still stores hints for that replica. */
  get hint(): Hint | null {
    const hint = this.#hint;
    const groups = this.app.run.snap?.health?.hints ?? [];
    const isHeld = groups.some((one) => one.holder === hint?.holder && one.target === hint.target);
    return isHeld ? hint : null;
  }

  async followWrite(): Promise<void> {
    const { run, ui, session, playback } = this.app;
    await playback.hold();
    const trace = await session.ask('traceWrite', {});
    if (!trace) {
      playback.play();
      return ui.say('No write in the next 30 seconds is affected by this fault.');
    }
    this.#hint = hintOf(trace);
    const steps = writeSteps(trace, run.snap?.ring.w ?? 0, (node) => run.nodeName(node));
    await this.#begin(trace.key, steps);
  }

  /** Issues `repair`, the command that lets the hint go home, and follows the hint. */
  async followHint(hint: Hint, repair: object | null): Promise<void> {
    const { run, ui, session, playback, actions } = this.app;
    this.#close();
    // An explicit pause keeps the command from starting the clock.
    await playback.pause();
    if (repair) await actions.act(repair);
    const trace = await session.ask('traceHint', hint);
    this.#hint = null;
    if (trace)
      return this.#begin(
        hint.key,
        hintSteps(trace, hint, (node) => run.nodeName(node)),
      );
    playback.play();
    ui.say('This hint is not delivered in the next 30 seconds.');
  }

  /** Goes to the next step, or back to the usual speed after the last. */
  next = (): void => {
    const { run, ui, playback } = this.app;
    clearTimeout(this.#timer);
    if (this.#isMoving && playback.player.playing) return;
    // A pause may have interrupted the move to the current step.
    if (this.#isMoving) this.at -= 1;
    const step = this.steps[this.at + 1];
    if (!step) {
      this.stop();
      return;
    }
    const [from, to] = [run.frame.now, step.at_ms + PAST_MS];
    const arrive = () => {
      this.#isMoving = false;
      ui.guard(this.#show());
    };
    this.at += 1;
    this.#isMoving = to > from + PAST_MS;
    if (this.#isMoving) playback.player.follow(glide(from, to), arrive);
    else arrive();
  };

  /** Ends the following, and lets time run again. */
  stop = (): void => {
    if (this.step) this.app.playback.play();
  };

  /** The step whose sentence is true now. */
  get shown(): Step | undefined {
    return this.#isMoving ? this.steps[this.at - 1] : this.step;
  }

  async #begin(key: string, steps: Step[]): Promise<void> {
    const { run, ui, playback } = this.app;
    ui.showView('');
    ui.select({ tab: 'key', key });
    await playback.seek(Math.max(run.frame.now, (steps[0]?.at_ms ?? 0) + PAST_MS));
    [this.steps, this.at, ui.isSpotlightMoving, this.#isMoving] = [steps, 0, true, false];
    await this.#show();
  }

  async #show(): Promise<void> {
    const { step } = this;
    this.app.ui.spotlight = step?.spotlight ?? null;
    await this.app.session.pull();
    if (!step || step !== this.step || !this.app.ui.isSpotlightMoving) return;
    this.#timer = setTimeout(this.next, READ_MS + step.text.length * LETTER_MS);
  }

  #close(): void {
    const { ui, playback } = this.app;
    clearTimeout(this.#timer);
    if (!this.step) return;
    if (this.#isMoving) playback.player.follow(null);
    [this.steps, this.at, this.#isMoving] = [[], 0, false];
    ui.spotlight = null;
    ui.isSpotlightMoving = false;
    ui.unselect();
  }
}
