/**
 * Keeps the second press of a double click or a double tap from going on, or from answering.
 *
 * It passes only if the first has left the same control under it. Give `data-once` to a control that
 * must not repeat even then, and `data-stepper` to a main button that must.
 */

/** From the last press that counted. A system's own count rises for as long as the clicks go on. */
const DOUBLE_PRESS_MS = 500;
/** Safari counts no taps, so a second one is recognised by its distance. */
const DOUBLE_TAP_PX = 24;
const CONTROLS = 'button, a, summary, [role=button]';
/** These, and the controls within them, act once even if they look the same afterwards. */
const ONCE = '.go:not([data-stepper]), .ways, .skip, [data-once]';

/**
 * Stops a second press before any handler inside `root` sees it. It still reaches a control that
 * the first press has left as it was, such as a stepper. Keys are never stopped.
 */
export function guardDoublePress(root: EventTarget, options: { signal?: AbortSignal }): void {
  let isTouch = false;
  let first: { press: MouseEvent; control: Element | null; label?: string | null } | undefined;

  const isSecond = ({ detail, timeStamp, clientX, clientY }: MouseEvent): boolean => {
    const press = first?.press;
    // The first press may have opened this document, whose time begins at 0.
    if (timeStamp - (press?.timeStamp ?? 0) >= DOUBLE_PRESS_MS) return false;
    if (!isTouch || !press || detail === 0) return detail > 1;
    return Math.hypot(clientX - press.clientX, clientY - press.clientY) < DOUBLE_TAP_PX;
  };

  const guard = (event: Event): void => {
    const press = event as MouseEvent;
    const control = (press.target as Element).closest(CONTROLS);
    const label = control?.textContent;
    const mayRepeat =
      control === first?.control && label === first.label && !control?.closest(ONCE);
    if (control && !mayRepeat && isSecond(press)) {
      press.stopImmediatePropagation();
      press.preventDefault();
    } else if (press.type === 'click') first = { press, control, label };
  };

  const notePointer = (event: Event): void => {
    isTouch = (event as PointerEvent).pointerType !== 'mouse';
  };

  const capturing = { ...options, capture: true };
  root.addEventListener('pointerdown', notePointer, capturing);
  // Its default action would move the focus.
  root.addEventListener('mousedown', guard, capturing);
  root.addEventListener('click', guard, capturing);
}
