/** Shows the characters of a key that cannot be seen, and recognises keys that look the same. */

/** Spaces that a reader cannot count: at either end, or several in a row. */
const UNSEEN_SPACES = /^ +| +$| {2,}/g;
const INVISIBLE = /(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]/gu;
/** Accents, the letters of a decomposed Hangul syllable, and the signs for ohm, kelvin and ångström. */
const DECOMPOSED = /\p{M}|[\u1100-\u11ff\u2126\u212a\u212b]/gu;

const codePoint = (character: string): string =>
  `⟨U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}⟩`;

/** Writes unseen spaces as ␣, and invisible characters and decomposed accents as code points. */
export function visible(text: string): string {
  const marked = text
    .replace(UNSEEN_SPACES, (spaces) => '␣'.repeat(spaces.length))
    .replace(INVISIBLE, codePoint);
  return text === text.normalize() ? marked : marked.replace(DECOMPOSED, codePoint);
}

/** Equal for texts that a reader cannot tell apart. */
export const appearance = (text: string): string =>
  text
    .replace(/\p{White_Space}/gu, ' ')
    .replace(INVISIBLE, '')
    .replace(/ +/g, ' ')
    .trim()
    .normalize();

/** Returns a different key that looks like `key`, if there is one. */
export const lookalike = (key: string, keys: readonly string[]): string | undefined =>
  keys.find((other) => other !== key && appearance(other) === appearance(key));
