/** What the page says about a held ring, and how the visitor pauses it, or a recording. */

import type { TemplateResult } from 'lit';
import type { LiveRing } from '../../live/ring';
import type { Clicker, KeyPress } from '../../state/keys';
import { duration } from '../../state/text';
import { mainButton } from '../../ui/main-button';

export class HoldControls {
  /** The replay's `endedAt` when the visitor paused it. A later fault ends the pause too. */
  #pausedReplay: number | undefined;

  /** `isAtWork` says whether the caption tells of a request or a handoff in progress. */
  constructor(
    private readonly ring: LiveRing,
    private readonly isAtWork: () => boolean,
  ) {
    document.addEventListener('visibilitychange', this.#onVisibility);
    ring.ui.on('change', this.#paceReplay);
    ring.ui.on('menu', this.#paceReplay);
    ring.ui.on('script', this.#resume);
  }

  stop(): void {
    document.removeEventListener('visibilitychange', this.#onVisibility);
    this.ring.ui.off('change', this.#paceReplay);
    this.ring.ui.off('menu', this.#paceReplay);
    this.ring.ui.off('script', this.#resume);
    this.ring.replay.setPaused(false);
  }

  /** Returns the main button, while a held request or a recording plays. */
  button(): TemplateResult | undefined {
    if (!this.#isPlaying) return undefined;
    const toggle = this.#toggle;
    return mainButton(this.#isPaused ? { label: 'Continue', act: toggle } : { pause: toggle });
  }

  clicker(): Clicker | undefined {
    return this.#isPlaying ? { next: this.#resume } : undefined;
  }

  /** Returns what Space does. */
  onSpace({ onButton }: KeyPress): (() => void) | null {
    return !onButton && this.#isPlaying ? this.#toggle : null;
  }

  /** Adds to the narrator's sentence that time is being skipped, if it is. */
  withSkip(sentence: string): string {
    const phase = this.ring.holding?.phase;
    if (phase?.is === 'skipping')
      return `${sentence} Skipping ${duration(phase.skippedMs)} to the client’s timeout…`;
    if (phase?.is !== 'resting' || phase.skippedMs === 0) return sentence;
    return `No message was on its way, so the clocks ran for ${duration(phase.skippedMs)}, until a timer fired.`;
  }

  get #isPlaying(): boolean {
    const { holding, replay, isShop } = this.ring;
    return Boolean(holding) || (!isShop && replay.isRunning && this.isAtWork());
  }

  get #isPaused(): boolean {
    return this.ring.holding?.isPaused ?? this.#pausedReplay === this.ring.replay.endedAt;
  }

  #setPaused(isPaused: boolean): void {
    const { holding, replay, ui } = this.ring;
    if (holding) holding.setPaused(isPaused);
    else this.#pausedReplay = isPaused ? replay.endedAt : undefined;
    ui.changed();
  }

  #resume = (): void => this.#setPaused(false);

  #toggle = (): void => this.#setPaused(!this.#isPaused);

  /** A recording waits only while its Pause or Continue button is shown. */
  #paceReplay = (): void => {
    const { holding, replay, ui } = this.ring;
    const isWanted = this.#pausedReplay !== undefined || ui.isNodeMenuOpen;
    const mayWait = isWanted && !holding && this.#isPlaying;
    if (!mayWait) this.#pausedReplay = undefined;
    replay.setPaused(mayWait && (this.#isPaused || ui.isNodeMenuOpen));
  };

  #onVisibility = (): void => {
    if (document.hidden) void this.ring.holding?.end();
  };
}
