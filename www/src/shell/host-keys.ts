/** Keeps the keys that an embedded element uses from also reaching its host page's shortcuts. */

import { FIELDS } from '../state/keys';

const PRESSABLE = 'button, summary, a, input, [role=button], [role=tab]';

/** A host such as a slide show sees only the element, and not the field or button inside it. */
export function keepKeys(element: HTMLElement, signal: AbortSignal): void {
  const keep = (event: KeyboardEvent) => {
    const { key, defaultPrevented } = event;
    const at = event.composedPath()[0] as Element;
    const isPressed = (key === ' ' || key === 'Enter') && at.matches(PRESSABLE);
    const isMoved = /^(Arrow|Home|End)/.test(key) && at.matches('input');
    if (defaultPrevented || isPressed || isMoved || at.matches(FIELDS)) event.stopPropagation();
  };
  for (const type of ['keydown', 'keypress', 'keyup'] as const) {
    element.addEventListener(type, keep, { signal });
  }
}
