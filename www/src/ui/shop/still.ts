/** Holds a view's content still while the shop runs, because it changes too fast to be read. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { isShop } from '../../state/shop/scenario';
import { elapsed } from './health-words';

export class Still<T> {
  #held: { value: T; subject: string; at_ms: number } | null = null;

  constructor(private readonly app: Pick<App, 'run' | 'ui' | 'playback'>) {}

  get #isHolding(): boolean {
    return isShop(this.app.run) && this.app.playback.player.playing;
  }

  /** Reads again if the subject or the ring's status has changed, after a rewind, and while paused. */
  get(about: string, read: () => T): T {
    const { snap, epoch } = this.app.run;
    const { status, outstanding } = snap?.health?.health ?? {};
    // Under a lossy network, short recoveries begin and end all the time.
    const phase = [status === 'degraded', outstanding?.down, snap?.health?.recovery?.ended_ms];
    // The user's own request shows its effect at once.
    const [own] = snap?.ops ?? [];
    const subject = `${about} ${epoch} ${phase} ${own?.id} ${own?.got} ${own?.outcome}`;
    const at_ms = snap?.now ?? 0;
    if (!this.#isHolding || this.#held?.subject !== subject || at_ms < this.#held.at_ms) {
      this.#held = { value: read(), subject, at_ms };
    }
    return this.#held.value;
  }

  refresh = (): void => {
    this.#held = null;
    this.app.ui.changed();
  };

  /** Says how old the content is. Call it after `get`. */
  controls(): TemplateResult | typeof nothing {
    if (!this.#isHolding || !this.#held) return nothing;
    return html`<span>As of ${elapsed(this.#held.at_ms)}</span>
      <button class="btn" @click=${this.refresh}>Refresh</button>`;
  }
}
