/** Draws a live ring's stage in each frame while messages are in flight. */

import type { LiveRing } from '../../live/ring';
import type { LiveFigure } from './figure';

/** A busy ring is drawn less often, because its nodes may share the processor with the page. */
const BUSY_FRAME_MS = 80;

export class StageAnimation {
  #frame: number | undefined;
  #drawnAt = 0;

  constructor(
    private readonly ring: LiveRing,
    private readonly shopFigure: LiveFigure,
    private readonly shownFigure: () => { draw(now: number): void },
  ) {}

  /** Requests frames until nothing moves, and one more to clear the messages. */
  start(): void {
    const { isShop, recovery } = this.ring;
    if (this.#frame !== undefined) return;
    if (isShop && !recovery.showing && !recovery.scene()?.isLate) return;
    this.#frame = requestAnimationFrame(() => {
      this.#frame = undefined;
      if (this.#draw()) this.start();
    });
  }

  stop(): void {
    if (this.#frame !== undefined) cancelAnimationFrame(this.#frame);
  }

  /** Returns whether another frame is needed. */
  #draw(): boolean {
    const { isShop, replay, stage } = this.ring;
    if (isShop) {
      this.shopFigure.moveFlights();
      return true;
    }
    const now = performance.now();
    if (replay.isSampling && now < this.#drawnAt + BUSY_FRAME_MS) return true;
    this.#drawnAt = now;
    const isMoving = stage.advance(now);
    this.shownFigure().draw(now);
    return isMoving;
  }
}
