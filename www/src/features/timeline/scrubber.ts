/** Rewinds and advances the run while the user drags along the timeline. */

import type { App } from '../../state/app';
import type { TimeWindow } from './lanes';

type Deps = Pick<App, 'run' | 'ui' | 'playback' | 'past'>;

export class Scrubber {
  /** The part of the run that the timeline shows. It stays fixed during a drag. */
  window: TimeWindow | null = null;
  /** The time to seek next. Later moves replace it while a seek is under way. */
  #wanted: number | null = null;
  #end = 0;
  #wake = (): void => {};

  constructor(private readonly app: Deps) {}

  down(event: PointerEvent, window: TimeWindow): void {
    const { run, ui, playback, past } = this.app;
    if (event.button !== 0 || this.window) return;
    // Only time that has been run can be sought.
    this.#end = Math.max(run.frame.now, past.later?.end_ms ?? 0);
    this.window = window;
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    if (this.#timeAt(event, window) <= this.#end) this.move(event);
    ui.guard(playback.whilePaused(() => this.#follow()));
  }

  move = (event: PointerEvent): void => {
    if (!this.window) return;
    this.#wanted = Math.min(this.#end, this.#timeAt(event, this.window));
    this.#wake();
  };

  up = (): void => {
    this.window = null;
    this.#wake();
  };

  async #follow(): Promise<void> {
    while (this.window || this.#wanted !== null) {
      const ms = this.#wanted;
      this.#wanted = null;
      if (ms !== null) await this.app.playback.seek(ms);
      else await new Promise<void>((wake) => (this.#wake = wake));
    }
  }

  #timeAt({ currentTarget, clientX }: PointerEvent, { from, span }: TimeWindow): number {
    const { left, width } = (currentTarget as Element).getBoundingClientRect();
    return from + span * Math.max(0, Math.min(1, (clientX - left) / width));
  }
}
