/** Reads a key press so that shortcuts work on every keyboard layout. */

import { FIELDS, type KeyPress } from './keys';

type Keystroke = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>;

/** What a US keyboard types on these keys, without and with Shift. */
const US_SIGNS: Record<string, string> = {
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
  BracketLeft: '[{',
  BracketRight: ']}',
};

/** Returns what a key means as a shortcut. A letter of another script counts as on a US keyboard. */
export function keyOf({ key, code, shiftKey }: Keystroke): string {
  const [, letter] = /^Key([A-Z])$/.exec(code) ?? [];
  const signs = US_SIGNS[code];
  const usKey = letter?.toLowerCase() ?? signs?.[Number(shiftKey)];
  const isOtherScript = /^(?!\p{Script=Latin})[\p{Letter}\p{Mark}]/u.test(key);
  // Hebrew has an apostrophe on W. Arabic types the comma and the full stop with Shift.
  const isDisplaced = (letter === 'W' && key === "'") || (shiftKey && key === signs?.[0]);
  if (usKey && (isOtherScript || isDisplaced)) return usKey;
  if (key === '؟') return '?';
  // French and Czech keyboards type digits only with Shift.
  const [, digit] = /^Digit(\d)$/.exec(code) ?? [];
  return digit && !shiftKey && key.length === 1 && !'[]'.includes(key) ? digit : key;
}

function focusOf(at: Element): KeyPress['focus'] {
  if (at.closest?.('.time')) return 'timeline';
  return at.matches?.('input, [role=slider], [role=tab], [data-node]') ? 'control' : undefined;
}

/** Returns null for a combination that belongs to the browser. */
export function pressOf(event: KeyboardEvent): KeyPress | null {
  // Many layouts type brackets with AltGr or Option.
  const isTypedWithAlt = event.altKey && '[]'.includes(event.key);
  if (event.metaKey || ((event.ctrlKey || event.altKey) && !isTypedWithAlt)) return null;
  const path = event.composedPath();
  const at = path[0] as Element;
  return {
    key: keyOf(event),
    code: event.code,
    shift: event.shiftKey,
    typing: at.matches?.(FIELDS) ?? false,
    onButton: at.matches?.('button, summary, input, [role=tab]') ?? false,
    onStage: path.some((part) => part instanceof Element && part.classList.contains('stage')),
    focus: focusOf(at),
  };
}
