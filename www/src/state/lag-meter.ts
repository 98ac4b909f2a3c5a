/** Decides whether play has fallen behind real time for long enough to say so. */

/** Frames are judged in samples of at least this length. */
const SAMPLE_MS = 1000;
/** A sample is late if it has played less than this share of its time. */
const SHARE_MIN = 0.9;
/** This many samples in a row change the verdict. A hidden tab or one long frame spoils only one. */
const SAMPLES_IN_A_ROW = 3;

export class LagMeter {
  isLagging = false;
  #realMs = 0;
  #playedMs = 0;
  /** How many of the latest samples contradict the verdict. */
  #contrary = 0;

  /** Records a frame that came after `realMs`, of which `playedMs` were played. */
  record(realMs: number, playedMs: number): void {
    this.#realMs += realMs;
    this.#playedMs += playedMs;
    if (this.#realMs < SAMPLE_MS) return;
    const isLate = this.#playedMs < SHARE_MIN * this.#realMs;
    this.#realMs = 0;
    this.#playedMs = 0;
    this.#contrary = isLate === this.isLagging ? 0 : this.#contrary + 1;
    if (this.#contrary < SAMPLES_IN_A_ROW) return;
    this.isLagging = isLate;
    this.#contrary = 0;
  }
}
