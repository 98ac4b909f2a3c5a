/** Tracks whether the pointer has moved anywhere on the page in the last few seconds. */

const IDLE_MS = 4000;
const EVENTS = ['pointermove', 'pointerdown'];

export class PointerActivity {
  /** Starts true, so that a new presenter sees where the controls are. */
  isActive = true;
  readonly #changed: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(changed: () => void) {
    this.#changed = changed;
    for (const name of EVENTS) addEventListener(name, this.#moved, { capture: true });
    this.#moved();
  }

  stop(): void {
    clearTimeout(this.#timer);
    for (const name of EVENTS) removeEventListener(name, this.#moved, { capture: true });
  }

  #moved = (): void => {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#set(false), IDLE_MS);
    if (!this.isActive) this.#set(true);
  };

  #set(isActive: boolean): void {
    this.isActive = isActive;
    this.#changed();
  }
}
