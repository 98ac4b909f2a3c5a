/**
 * Moves the focus to Pause when a click starts an animation, so that Space pauses. A button takes
 * part by having `data-pause` for as long as its animation lasts.
 */

const PAUSE = '[data-pause]';
/** Skip runs a task's solution unseen, which is no animation to pause. */
const STARTERS = ':is(.lesson, .narration, .node-menu) button:not(.skip)';

export class PauseFocus {
  /** The button of the latest click, until its animation begins or the user does something else. */
  #starter: Element | null = null;
  /** The Pause of the previous render. */
  #shown: HTMLElement | null = null;
  /** The Pause that has the focus. */
  #focused: Element | null = null;

  constructor(
    private readonly root: ShadowRoot,
    signal: AbortSignal,
  ) {
    const clicked = ({ target, isTrusted }: Event): void => {
      this.#starter = isTrusted ? (target as Element).closest(STARTERS) : null;
      // A fault starts another animation under the same Pause.
      if (this.#starter?.closest('.node-menu')) this.#shown = null;
    };
    const moved = ({ type, target }: Event): void => {
      if (type === 'focusin') this.#focused = (target as Element).closest(PAUSE);
      else this.#starter = null;
    };
    root.addEventListener('click', clicked, { signal, capture: true });
    for (const type of ['focusin', 'keydown', 'pointerdown'])
      root.addEventListener(type, moved, { signal });
  }

  /** Call it after each render. */
  rendered(): void {
    const { root } = this;
    const pause = root.querySelector<HTMLElement>(PAUSE);
    if (pause && !this.#shown && this.#starter) {
      this.#starter = null;
      pause.focus({ preventScroll: true });
    } else if (this.#focused?.isConnected === false) {
      // A lesson's Pause disappears with its animation, and the main button is what comes next.
      this.#focused = null;
      if (document.activeElement === document.body && document.hasFocus())
        root.querySelector<HTMLElement>('.ways .go')?.focus({ preventScroll: true });
    }
    this.#shown = pause;
  }
}
