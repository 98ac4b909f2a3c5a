/** The keys that clickers send, shared by lectures, the demonstration and their stories. */

import { actionFor, type KeyHandler, type KeyPress } from './keys';

export interface BlankScreen {
  readonly isDark: boolean;
  darken(isDark?: boolean): void;
}

const ARROWS: Record<string, string> = {
  ArrowRight: 'PageDown',
  ArrowDown: 'PageDown',
  ArrowLeft: 'PageUp',
  ArrowUp: 'PageUp',
};

/** Makes the arrows act as Page Down and Page Up do in `others`, and B or a full stop blank the screen. */
export function presenterKeys(
  screen: BlankScreen,
  others: readonly (KeyHandler | null)[],
): KeyHandler {
  const toggle = () => screen.darken();
  const shortcut = (press: KeyPress) => {
    const { key, typing, focus } = press;
    const [button, isBlankKey] = [ARROWS[key], ['b', 'B', '.'].includes(key)];
    // On a blank screen, the first press only shows the page again.
    if (screen.isDark && (button || isBlankKey || [' ', 'Escape'].includes(key))) return toggle;
    if (typing) return null;
    if (button) return focus ? null : actionFor({ ...press, key: button }, others);
    return isBlankKey && !(key === '.' && focus === 'timeline') ? toggle : null;
  };
  return {
    clicker: () => (screen.isDark ? { next: toggle, back: toggle, worksInFields: true } : null),
    shortcut,
  };
}
