/** Keeps the keys of an input method's composition, such as Escape, away from the page. */

/** Safari ends the composition before it sends the key, which then has only this code. */
const IME_KEY_CODE = 229;

/** Stops Escape before any handler inside `target` sees it, if it cancels a composition. */
export function guardComposition(target: EventTarget, options: { signal?: AbortSignal }): void {
  const guard = (event: Event): void => {
    const { key, isComposing, keyCode } = event as KeyboardEvent;
    if (key !== 'Escape' || !(isComposing || keyCode === IME_KEY_CODE)) return;
    event.stopPropagation();
    // The browser itself would close a modal dialog, or empty a search field.
    event.preventDefault();
  };
  target.addEventListener('keydown', guard, { ...options, capture: true });
}
