/** Estimates whether the entries of the shop's key fit on its two lines, and makes them fit. */

import type { KeyEntry } from '../mark-key';
import { MARKS } from '../marks';

/** The characters that fit on a line of a wide key. */
export const LINE_LENGTH = 84;
/** The characters that a mark, a count and a gap take. */
const ENTRY_LENGTH = 8;
const LINES_MAX = 2;

function lengthOf({ marks, icons, text = MARKS[marks[0]].name, further }: KeyEntry): number {
  const own = ENTRY_LENGTH + 3 * ((icons ?? marks).length - 1) + text.length;
  return further ? own + lengthOf(further) : own;
}

export function hasRoomFor(entries: readonly KeyEntry[], lineLength = LINE_LENGTH): boolean {
  let lines = 1;
  let used = 0;
  for (const length of entries.map(lengthOf)) {
    if (used + length > lineLength) {
      lines += 1;
      used = 0;
    }
    used += length;
  }
  return lines <= LINES_MAX;
}

/** Omits the count of the keys that have all their replicas, if another entry counts the rest. */
export function withoutHealthyKeys(
  entries: KeyEntry[],
  words: (count: number) => string,
): KeyEntry[] {
  const isShort = ({ marks }: KeyEntry): boolean => marks[0] === 'short';
  if (!entries.some(isShort)) return entries;
  return entries
    .filter(({ marks }) => marks[0] !== 'whole')
    .map((it) => (isShort(it) ? { ...it, text: words(it.count ?? 0) } : it));
}
