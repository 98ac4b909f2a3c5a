/**
 * Turns real time into virtual time, on each animation frame, with never two ticks under way. How
 * fast it does so, and whether the tab is seen, decides when things are drawn and never what happens.
 */

import { animationMode } from './guide/animations';
import { LagMeter } from './lag-meter';

export interface World {
  now(): number;
  until(): number;
  /** Asks the engine to come to this moment; it may stop earlier when its budget is used up. */
  tick(to: number): Promise<void>;
  /** Draws; called once per animation frame. */
  draw(realMs: number): void;
  /** How long nothing need be drawn after that; for ever means until it is woken. */
  restMs(): number;
  /** Called when `isLagging` has changed. */
  lagChanged?(): void;
}

/** Virtual milliseconds per second on screen: five decades, 0.1 ms to 10 s. */
export const RATE_MIN = 0.1;
export const RATE_MAX = 10_000;
/** Time is kept down to four frames a second. Of a longer gap, the rest is dropped. */
const LONGEST_FRAME_MS = 250;
/** The gap before the first frame of play is mostly the pause. */
const FIRST_FRAME_MS = 100;
/** What passes, about, until a frame that is asked for comes. */
const FRAME_MS = 16;

/** Where virtual time is to be, at a pace of its own. */
export interface Way {
  after(realMs: number): number;
  readonly isOver: boolean;
}

/** The engine counts whole nanoseconds. */
const HARDLY_MS = 1e-5;

export class Player {
  playing = false;
  /** While this holds, no time passes. Unlike a pause, it leaves the step and `playing` as they are. */
  isHeld: () => boolean = () => false;
  #way: Way | null = null;
  #arrived: () => void = () => {};
  rate = 100;
  /** Replaces the chosen rate during slow motion. */
  temporaryRate: number | null = null;
  /** The real time that has been played in all, without what was dropped. */
  playedMs = 0;
  /** Undefined unless the latest frame was played. */
  #lag: LagMeter | undefined;
  #world: World;
  #request = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isStarted = false;
  #isSeen = true;
  #before = 0;
  #due = 0;
  #busy: Promise<void> | null = null;

  constructor(world: World) {
    this.#world = world;
  }

  /** Whether the device has been too slow for the chosen speed for some seconds. */
  get isLagging(): boolean {
    return this.playing && Boolean(this.#lag?.isLagging);
  }

  /** Whether time stands still, for whatever reason. */
  get isStill(): boolean {
    const isDrawn = this.#isStarted && this.#isSeen && !globalThis.document?.hidden;
    return !this.playing || !isDrawn || this.isHeld();
  }

  start(): void {
    this.#isStarted = true;
    this.wake();
  }

  stop(): void {
    this.#isStarted = false;
    this.#rest();
  }

  play(): void {
    this.#due = this.#world.now();
    this.playing = true;
    this.wake();
  }

  /** Plays along a way of its own pace, and tells when it has come to its end; null leaves it. */
  follow(way: Way | null, arrived: () => void = () => {}): void {
    if (this.#way) this.playing = false;
    this.#way = way;
    this.#arrived = arrived;
    if (way) this.play();
  }

  /** Where nobody sees the page time stands still, as in a hidden tab. */
  see(isSeen: boolean): void {
    this.#isSeen = isSeen;
    if (isSeen) this.wake();
    else this.#rest();
  }

  /** Something is to be drawn: the next frame is. */
  wake(): void {
    if (!this.#isStarted || !this.#isSeen || this.#request) return;
    this.#rest();
    this.#request = requestAnimationFrame(this.#loop);
  }

  #rest(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    cancelAnimationFrame(this.#request);
    this.#request = 0;
  }

  #loop = (real: number): void => {
    this.#request = 0;
    this.#frame(real);
    if (!this.#isStarted || !this.#isSeen || this.#request) return;
    const rest = this.#world.restMs();
    const next = () => {
      this.#timer = undefined;
      this.#request = requestAnimationFrame(this.#loop);
    };
    if (rest === 0) next();
    else if (Number.isFinite(rest)) this.#timer = setTimeout(next, rest - FRAME_MS);
  };

  /** Resolves when nothing moves any more. */
  async pause(): Promise<void> {
    this.playing = false;
    await this.#busy;
  }

  #frame(real: number): void {
    const gap = real - this.#before;
    const wasLagging = this.#lag?.isLagging ?? false;
    this.#before = real;
    if (this.playing && !this.isHeld()) {
      const played = this.#advance(Math.min(gap, this.#lag ? LONGEST_FRAME_MS : FIRST_FRAME_MS));
      this.playedMs += played;
      this.#lag?.record(gap, played);
      this.#lag ??= new LagMeter();
    } else this.#lag = undefined;
    if (wasLagging !== (this.#lag?.isLagging ?? false)) this.#world.lagChanged?.();
    this.#world.draw(real);
  }

  #arrive(): void {
    this.playing = false;
    this.#way = null;
    this.#arrived();
  }

  /** Returns how much of `passed` is played. */
  #advance(passed: number): number {
    if (this.#way) {
      this.#followWay(this.#way, passed);
      return passed;
    }
    const now = this.#world.now();
    const speed = (this.temporaryRate ?? this.rate) / 1000;
    const wanted = Math.max(this.#due, now) + passed * speed;
    // Where the engine cannot keep up the picture runs late; it does not pile up a debt.
    const debtMax = Math.max(passed * 4, LONGEST_FRAME_MS) * speed;
    this.#due = Math.min(wanted, now + Math.max(debtMax, 1));
    this.#tick(passed);
    return speed > 0 ? Math.max(0, passed - (wanted - this.#due) / speed) : passed;
  }

  #followWay(way: Way, passed: number): void {
    // A way waits for the engine: each of its moments is to be seen.
    if (this.#busy || animationMode() === 'hold') return;
    const now = this.#world.now();
    const isThere = now >= this.#due - HARDLY_MS;
    if ((isThere && way.isOver) || now >= this.#world.until()) {
      this.#arrive();
      return;
    }
    if (isThere) this.#due = way.after(animationMode() === 'skip' ? Infinity : passed);
    this.#tick(0);
  }

  /** A tick has the budget of a short frame, so a long frame may take several. */
  #tick(frameMs: number): void {
    const to = Math.min(this.#due, this.#world.until());
    if (this.#busy || to <= this.#world.now()) return;
    this.#busy = this.#world
      .tick(to)
      .catch(() => {
        this.playing = false;
      })
      .finally(() => {
        this.#busy = null;
        const isShort = this.playing && !this.#way && this.#world.now() < to - HARDLY_MS;
        if (isShort && frameMs > 3 * FRAME_MS) this.#tick(frameMs - FRAME_MS);
      });
  }
}

/** The slider's place for a rate, 0 to 1, and back: logarithmic. */
export const rateToSlider = (rate: number): number =>
  Math.log10(rate / RATE_MIN) / Math.log10(RATE_MAX / RATE_MIN);

export function sliderToRate(place: number): number {
  const exact = RATE_MIN * (RATE_MAX / RATE_MIN) ** Math.max(0, Math.min(1, place));
  // The printed scale has two figures at most, and it is the scale: no hidden digits.
  return Number(exact.toPrecision(2));
}
