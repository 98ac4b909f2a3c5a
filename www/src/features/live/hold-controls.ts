/** How the visitor pauses a held request or a recording, and steps through a held one. */

import { html, nothing, type TemplateResult } from 'lit';
import type { LiveRing } from '../../live/ring';
import type { Clicker, KeyPress } from '../../state/keys';
import { mainButton } from '../../ui/main-button';

export class HoldControls {
  /** The replay's `endedAt` when the visitor paused it. A later fault ends the pause too. */
  #pausedReplay: number | undefined;

  /** `isAtWork` says whether the caption tells of a request or a handoff in progress. */
  constructor(
    private readonly ring: LiveRing,
    private readonly isAtWork: () => boolean,
  ) {
    ring.ui.on('change', this.#paceReplay);
    ring.ui.on('menu', this.#paceReplay);
    ring.ui.on('script', this.#resume);
  }

  stop(): void {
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

  /** Once used, the button stays while its hop plays, so that it keeps the focus. */
  nextHopButton(): TemplateResult | typeof nothing {
    const { holding } = this.ring;
    if (!holding?.isPaused && !holding?.hasStepped) return nothing;
    const step = (): void => {
      if (holding.isPaused) holding.nextHop();
    };
    return html`<button class="btn next-hop" aria-disabled=${!holding.isPaused} @click=${step}
      >Next hop</button>`;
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
}
