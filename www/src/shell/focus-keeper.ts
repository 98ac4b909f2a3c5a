/** Gives the focus a new place when a render removes, hides or disables the control that had it. */

import { PauseFocus } from './pause-focus';

/** A feature that moves the focus itself has done so by then. */
const GRACE_MS = 50;

type Focusable = HTMLElement | SVGElement;

const isUsable = (one: Element): boolean =>
  one.getClientRects().length > 0 &&
  !one.matches(':disabled, [inert], [inert] *, details:not([open]) > :not(summary) *') &&
  getComputedStyle(one).visibility === 'visible';

/** Given the header's Whiteboard or Shop, returns a selector for it in the next screen's header. */
export const samePlace = (one: Element | null | undefined): string | undefined =>
  ['.to-whiteboard', '.to-shop'].find((selector) => one?.matches(selector));

export class FocusKeeper {
  /** The focused element, followed by its ancestors. */
  #path: Focusable[] = [];
  /** The latest button that has opened a form or a panel. */
  #opener: Focusable | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #pause: PauseFocus;

  constructor(
    private readonly root: ShadowRoot,
    signal: AbortSignal,
  ) {
    this.#pause = new PauseFocus(root, signal);
    const focused = (event: Event) => {
      const path = event.composedPath();
      this.#path = path.slice(0, path.indexOf(root)) as Focusable[];
    };
    const clicked = ({ target }: Event) => {
      this.#opener =
        (target as Element).closest<Focusable>('button[aria-expanded]') ?? this.#opener;
    };
    root.addEventListener('focusin', focused, { signal });
    root.addEventListener('focusout', this.#schedule, { signal });
    root.addEventListener('click', clicked, { signal, capture: true });
  }

  /** Call it after each render. */
  check(): void {
    this.#pause.rendered();
    this.#schedule();
  }

  #schedule = (): void => {
    if (this.#path.length > 0) this.#timer ??= setTimeout(() => this.#restore(), GRACE_MS);
  };

  #restore(): void {
    this.#timer = undefined;
    const { root } = this;
    const [lost, ...around] = this.#path;
    if (!lost || root.querySelector('.app[aria-busy=true]:not([inert])')) return;
    const isElsewhere = !root.activeElement && document.activeElement !== document.body;
    if (isElsewhere || isUsable(lost) || (parent !== window && !document.hasFocus())) {
      // The user has moved the focus away.
      if (!root.activeElement) this.#path = [];
      return;
    }
    const wasInPopup = around.some((one) => one.matches('form, [role=dialog]') && !isUsable(one));
    const regions = around.filter((one) => one.matches('section, form, [tabindex]:not(main)'));
    const pressed = samePlace(lost);
    const places = [
      pressed ? root.querySelector<Focusable>(pressed) : null,
      wasInPopup && this.#opener,
      ...regions,
      ...root.querySelectorAll<Focusable>('.skip-links, .lesson, main, .menu'),
    ];
    const place = places.find((one) => one && isUsable(one));
    if (!place) return;
    if (!place.matches('button, [tabindex]')) place.tabIndex = -1;
    place.focus({ preventScroll: true });
  }
}
