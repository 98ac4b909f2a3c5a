/** Makes any text fit the lesson format: within its word limits, and free of its markup. */

/** The limits of `src/sim/scenario/guide.rs`, for a step's `say` and for its other texts. */
export const SAY_WORDS_MAX = 40;
export const SHORT_WORDS_MAX = 30;

/** The engine separates words by Unicode's white space, which is not quite `\s`. */
const WORD = /\P{White_Space}+/gu;
/** A full stop inside quotation marks belongs to somebody's value. */
const SENTENCE = /(?:“[^”]*”|[^.]|\.(?! ))+\.?/g;
const WORD_JOINER = '\u2060';

export const wordsIn = (text: string): string[] => text.match(WORD) ?? [];

/** Separates the brackets of `[[` invisibly, so that a lesson does not take them for a term. */
export const literal = (text: string): string => text.replace(/\[(?=\[)/g, `[${WORD_JOINER}`);

/** Returns as many whole sentences as fit. If none does, it cuts the first one off. */
export function fitted(text: string, wordsMax: number): string {
  const words: string[] = [];
  for (const sentence of text.match(SENTENCE) ?? []) {
    const next = wordsIn(sentence);
    if (words.length === 0 && next.length > wordsMax)
      return `${next.slice(0, wordsMax).join(' ')}…`;
    if (words.length + next.length > wordsMax) break;
    words.push(...next);
  }
  return words.join(' ');
}

/** Shortens a value in its middle, because a cart's versions usually differ at their ends. */
export function quoted(value: string, charactersMax: number): string {
  const characters = [...wordsIn(value).join(' ')];
  if (characters.length <= charactersMax) return `“${characters.join('')}”`;
  const half = Math.floor(charactersMax / 2);
  return `“${characters.slice(0, half).join('')}…${characters.slice(1 - half).join('')}”`;
}
