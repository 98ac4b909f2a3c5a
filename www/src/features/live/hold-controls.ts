/** What the page says about a held ring, and how the visitor pauses it. */

import type { TemplateResult } from 'lit';
import type { LiveRing } from '../../live/ring';
import type { Clicker, KeyPress } from '../../state/keys';
import { duration } from '../../state/text';
import { mainButton } from '../../ui/main-button';

export class HoldControls {
  constructor(private readonly ring: LiveRing) {
    document.addEventListener('visibilitychange', this.#onVisibility);
  }

  stop(): void {
    document.removeEventListener('visibilitychange', this.#onVisibility);
  }

  /** Returns the main button, while the ring is held. */
  button(): TemplateResult | undefined {
    const { holding } = this.ring;
    if (!holding) return undefined;
    const toggle = this.#toggle;
    return mainButton(holding.isPaused ? { label: 'Continue', act: toggle } : { pause: toggle });
  }

  clicker(): Clicker | undefined {
    const { holding } = this.ring;
    return holding && { next: () => holding.setPaused(false) };
  }

  /** Returns what Space does. */
  onSpace({ onButton }: KeyPress): (() => void) | null {
    return !onButton && this.ring.holding ? this.#toggle : null;
  }

  /** Adds to the narrator's sentence that time is being skipped, if it is. */
  withSkip(sentence: string): string {
    const phase = this.ring.holding?.phase;
    if (phase?.is === 'skipping')
      return `${sentence} Skipping ${duration(phase.skippedMs)} to the client’s timeout…`;
    if (phase?.is !== 'resting' || phase.skippedMs === 0) return sentence;
    return `No message was on its way, so the clocks ran for ${duration(phase.skippedMs)}, until a timer fired.`;
  }

  #toggle = (): void => this.ring.holding?.setPaused(!this.ring.holding.isPaused);

  #onVisibility = (): void => {
    if (document.hidden) void this.ring.holding?.end();
  };
}
