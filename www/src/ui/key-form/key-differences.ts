/** Says where siblings differ, if the form's list does not show that. */

import type { Version } from '../../engine/types';
import { appearance, visible } from '../invisible';

/** The list shows this many characters of a text. */
export const CHARS_MAX = 2_000;
/** The list shows this many characters of a binary value's base64. */
export const BASE64_CHARS_MAX = 60;
/** Nobody finds a difference by eye after this many characters. */
const COMPARED_CHARS = 200;
const EXCERPT_CHARS = 20;
const LINE_ENDING = /\r\n?|\n/g;
const ENDING_NAMES: Record<string, string> = { '\r\n': 'CR LF', '\r': 'CR', '\n': 'LF' };

/** Counts code points, as `shortened` does. */
export const lengthOf = (text: string): number =>
  text.length - (text.match(/[\u{10000}-\u{10ffff}]/gu)?.length ?? 0);

export const isCut = (text: string): boolean =>
  text.length > CHARS_MAX && lengthOf(text) > CHARS_MAX;

/** The index of the first character that differs. It never splits a surrogate pair. */
function firstDifference(one: string, other: string): number {
  let at = 0;
  while (at < one.length && one.codePointAt(at) === other.codePointAt(at)) at += 1;
  return at;
}

function excerpt(text: string, at: number): string {
  const rest = [...text.slice(at, at + 2 * EXCERPT_CHARS + 1)];
  if (rest.length === 0) return 'ends';
  const more = rest.length > EXCERPT_CHARS ? '…' : '';
  return `has “${visible(rest.slice(0, EXCERPT_CHARS).join(''))}${more}”`;
}

function differenceText(text: string, other: string, name: string): string {
  if (text === other) return `It has the same value as ${name}.`;
  if (text.replace(LINE_ENDING, '\n') === other.replace(LINE_ENDING, '\n')) {
    const own = text.match(LINE_ENDING) ?? [];
    const others = other.match(LINE_ENDING) ?? [];
    const line = own.findIndex((ending, at) => ending !== others[at]);
    const [here, there] = [own, others].map((endings) => ENDING_NAMES[endings[line] ?? '']);
    return `It differs from ${name} only in its line endings: line ${line + 1} ends in ${here} here, and in ${there} there.`;
  }
  const at = firstDifference(text, other);
  const position = (lengthOf(text.slice(0, at)) + 1).toLocaleString('en');
  return `It first differs from ${name} at character ${position}, where it ${excerpt(text, at)} and ${name} ${excerpt(other, at)}.`;
}

/** Texts with other line endings are cut at different places, so only their beginnings are compared. */
const lookOf = (text: string): string =>
  appearance(text.slice(0, 2 * CHARS_MAX)).slice(0, COMPARED_CHARS);

/** Compares a binary value with the earlier sibling that shares the most bytes, if both look the same. */
function binaryDifference(base64: string, earlier: readonly Version[]): string {
  const bytes = atob(base64);
  const look = base64.slice(0, BASE64_CHARS_MAX - 1);
  const [closest] = earlier
    .flatMap(({ value }, index) => {
      if (typeof value !== 'object' || !value.base64.startsWith(look)) return [];
      const isSame = value.base64 === base64;
      return { index, shared: isSame ? Infinity : firstDifference(bytes, atob(value.base64)) };
    })
    .sort((one, other) => other.shared - one.shared);
  if (!closest) return '';
  const name = `sibling ${closest.index + 1}`;
  // The page may have only the beginning of each value.
  return closest.shared === Infinity
    ? `The bytes shown are the same as those of ${name}.`
    : `It first differs from ${name} at byte ${(closest.shared + 1).toLocaleString('en')}.`;
}

function differencesOf(versions: readonly Version[]): string[] {
  const siblings = versions.flatMap(({ value }, index) =>
    typeof value === 'string' ? { index, text: value, look: lookOf(value) } : [],
  );
  const differences = versions.map(({ value }, index) =>
    typeof value === 'object' ? binaryDifference(value.base64, versions.slice(0, index)) : '',
  );
  for (const { index, text, look } of siblings) {
    // The closest one is named, so that three siblings which look the same can all be told apart.
    const [closest] = siblings
      .filter((other) => other.index < index && other.look === look)
      .map((other) => ({
        ...other,
        shared: other.text === text ? Infinity : firstDifference(text, other.text),
      }))
      .sort((one, other) => other.shared - one.shared);
    if (closest)
      differences[index] = differenceText(text, closest.text, `sibling ${closest.index + 1}`);
  }
  return differences;
}

/** The form is rendered with every frame, and a value can have a million characters. */
const known = new WeakMap<readonly Version[], string[]>();

/** Returns for each sibling how it differs from an earlier one that looks like it, or an empty text. */
export function hiddenDifferences(versions: readonly Version[]): string[] {
  const differences = known.get(versions) ?? differencesOf(versions);
  known.set(versions, differences);
  return differences;
}
