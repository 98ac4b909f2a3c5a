/** Keys that act: none while somebody types, letters only on the stage, most can be off. */

/** Where letters are letters, not keys of the page. */
export const FIELDS =
  'input:not([type=range], [type=checkbox]), select, textarea, [contenteditable=true]';

export interface Deeds {
  toggle(): void;
  /** One beat further. */
  next(): void;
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
}

/** What a key does here, or nothing. */
export function deedOfPress(press: KeyPress, deeds: Deeds, letters: boolean): (() => void) | null {
  if (press.typing) return null;
  if (press.key === 'Escape') return deeds.escape;
  if (press.key === 'PageDown') return deeds.next;
  if (press.key === ' ') return press.onButton ? null : deeds.toggle;
  if (!letters) return null;
  if (press.key === ',' || press.key === '.') return () => deeds.step(press.key === ',' ? -1 : 1);
  // With Shift these two keys type other signs, which differ from layout to layout.
  const way = ({ Comma: -1, Period: 1 } as const)[press.code];
  if (way && press.shift && !/[a-z?]/i.test(press.key)) return () => deeds.marker(way);
  if (press.key === '[') return () => deeds.speed(1 / 2);
  if (press.key === ']') return () => deeds.speed(2);
  if (press.key === '?') return deeds.help;
  if (press.key.toLowerCase() === 'k' && press.onStage) return deeds.kill;
  if (press.key.toLowerCase() === 'w' && press.onStage) return deeds.why;
  return null;
}
