/** Keys that act: none while somebody types, letters only on the stage, most can be off. */

/** Where letters are letters, not keys of the page. */
export const FIELDS =
  'input:not([type=range], [type=checkbox]), select, textarea, [contenteditable=true]';

export interface Deeds {
  toggle(): void;
  step(way: -1 | 1): void;
  marker(way: -1 | 1): void;
  speed(factor: number): void;
  help(): void;
  escape(): void;
  /** K: kill the focused node, or start it again. */
  kill(): void;
  /** W: why is it so, of what is chosen. */
  why(): void;
}

export interface KeyPress {
  key: string;
  code: string;
  shift: boolean;
  /** Somebody types there: the key is a character. */
  typing: boolean;
  /** A button or a tab has focus: Space is its own. */
  onButton: boolean;
  onStage: boolean;
  /** What has the focus, if it has its own use for the arrow keys. */
  focus?: 'timeline' | 'control';
}

/** What the two buttons of a presenter's clicker do. One that is omitted is passed on. */
export interface Clicker {
  next?: () => void;
  back?: () => void;
  /** Whether they also act while a field has the focus. */
  worksInFields?: boolean;
}

/** The keys of a mode, a lesson or a class. Null passes a key on to the next handler. */
export interface KeyHandler {
  clicker?(): Clicker | null;
  /** Returns what any other key does. */
  shortcut?(press: KeyPress): (() => void) | null;
}

const CLICKER_BUTTONS: Record<string, 'next' | 'back'> = { PageDown: 'next', PageUp: 'back' };

/** Returns the action of the first handler that takes the key. */
export function actionFor(
  press: KeyPress,
  handlers: readonly (KeyHandler | null | undefined)[],
): (() => void) | null {
  const button = CLICKER_BUTTONS[press.key];
  for (const handler of handlers) {
    if (button) {
      const clicker = handler?.clicker?.();
      if (clicker?.[button] && (!press.typing || clicker.worksInFields)) return clicker[button];
    } else {
      const action = handler?.shortcut?.(press);
      if (action) return action;
    }
  }
  return null;
}

/** Returns what a key does. A page gives only the commands that its engine has. */
export function deedOfPress(
  press: KeyPress,
  deeds: Partial<Deeds>,
  letters: boolean,
): (() => void) | null {
  const { step, marker, speed } = deeds;
  if (press.typing) return null;
  if (press.key === 'Escape') return deeds.escape ?? null;
  if (press.key === ' ') return (!press.onButton && deeds.toggle) || null;
  if (!letters) return null;
  if (step && (press.key === ',' || press.key === '.'))
    return () => step(press.key === ',' ? -1 : 1);
  // With Shift, the comma and the full stop type other signs on many layouts.
  const way = ({ Comma: -1, Period: 1 } as const)[press.code];
  if (marker && way && press.shift && !/[a-z?]/i.test(press.key)) return () => marker(way);
  if (marker && (press.key === '<' || press.key === '>'))
    return () => marker(press.key === '<' ? -1 : 1);
  if (speed && press.key === '[') return () => speed(1 / 2);
  if (speed && press.key === ']') return () => speed(2);
  if (press.key === '?') return deeds.help ?? null;
  if (press.key.toLowerCase() === 'k' && press.onStage) return deeds.kill ?? null;
  if (press.key.toLowerCase() === 'w' && press.onStage) return deeds.why ?? null;
  return null;
}
