/**
 * How the visitor pauses a held request or a recording, and steps through a held one. Real time
 * does not stop, so a pause while nothing plays waits for the next request.
 */

import type { TemplateResult } from 'lit';
import type { LiveRing } from '../../live/ring';
import type { Clicker } from '../../state/keys';
import type { Pace, RingClock } from '../../state/ring-port';
import { mainButton } from '../../ui/main-button';

export class HoldControls implements RingClock {
  readonly rate = 1000;
  /** The replay's `endedAt` when the visitor paused it. A later fault ends the pause too. */
  #pausedReplay: number | undefined;
  #pausesNext = false;

  /** `isAtWork` says whether the caption tells of a request or a handoff in progress. */
  constructor(
    private readonly ring: LiveRing,
    private readonly isAtWork: () => boolean,
  ) {
    ring.ui.on('change', this.#paceReplay);
    ring.ui.on('menu', this.#paceReplay);
    ring.ui.on('script', this.play);
  }

  stop(): void {
    this.ring.ui.off('change', this.#paceReplay);
    this.ring.ui.off('menu', this.#paceReplay);
    this.ring.ui.off('script', this.play);
    this.ring.replay.setPaused(false);
  }

  get pace(): Pace {
    if (this.#isPaused) return { is: 'paused' };
    return { is: this.#isPlaying ? 'slowed' : 'steady' };
  }

  /** Says whether a fault can still hit what the picture shows. */
  get note(): string {
    const { holding, stage } = this.ring;
    if (holding?.op) return 'Real nodes, held between messages';
    if (stage.isReplaying) return 'A recording';
    return this.#pausesNext ? 'The next request will wait' : '';
  }

  get hasHop(): boolean {
    return this.ring.holding?.isPaused ?? false;
  }

  /** Once used, it stays while its hop plays, so that its button keeps the focus. */
  get nextHop(): RingClock['nextHop'] {
    const { holding } = this.ring;
    return holding?.isPaused || holding?.hasStepped ? async () => holding.nextHop() : undefined;
  }

  async pause(): Promise<void> {
    this.#setPaused(true);
  }

  play = (): void => this.#setPaused(false);

  async skip(): Promise<void> {
    const { holding, replay, key } = this.ring;
    this.play();
    if (holding) holding.skip();
    else replay.skipTo(key);
    this.ring.update();
  }

  /** Returns the main button of the guided steps, while a held request or a recording plays. */
  button(): TemplateResult | undefined {
    if (!this.#isPlaying) return undefined;
    const pause = (): void => this.#setPaused(true);
    return mainButton(this.#isPaused ? { label: 'Continue', act: this.play } : { pause });
  }

  clicker(): Clicker | undefined {
    if (!this.#isPlaying) return undefined;
    return { next: this.#isPaused ? this.play : () => void this.skip() };
  }

  get #isPlaying(): boolean {
    const { holding, replay, isShop } = this.ring;
    return Boolean(holding) || (!isShop && replay.isRunning && this.isAtWork());
  }

  get #isPaused(): boolean {
    const { holding, replay } = this.ring;
    return this.#pausesNext || (holding?.isPaused ?? this.#pausedReplay === replay.endedAt);
  }

  #setPaused(isPaused: boolean): void {
    const { holding, replay, ui } = this.ring;
    this.#pausesNext = isPaused && !this.#isPlaying;
    if (holding) holding.setPaused(isPaused);
    else this.#pausedReplay = isPaused && !this.#pausesNext ? replay.endedAt : undefined;
    ui.changed();
  }

  /** A recording waits only while a button can continue it. */
  #paceReplay = (): void => {
    const { holding, replay, ui, isShop } = this.ring;
    if (isShop) this.#pausesNext = false;
    if (this.#pausesNext && this.#isPlaying) this.#setPaused(true);
    const isWanted = this.#pausedReplay !== undefined || ui.isNodeMenuOpen;
    const mayWait = isWanted && !holding && this.#isPlaying;
    if (!mayWait) this.#pausedReplay = undefined;
    replay.setPaused(mayWait && (this.#isPaused || ui.isNodeMenuOpen));
  };
}
