/** Finds the integers that a round trip through `JSON.parse` and `JSON.stringify` would change. */

/** Every integer with fewer digits is exact, and every number with a shorter exponent is finite. */
const LARGE_NUMBER = /\d{16}|\d[eE]\+?\d{3}/;
/** An escape, a quote or a number. A pattern for whole strings could overflow the stack. */
const TOKEN = /\\.|"|-?\d[\d.eE+-]*/g;

/**
 * Returns the source of the first such integer in valid JSON. It scans the text, because some
 * supported browsers do not give a reviver the source of a number.
 */
export function inexactInteger(source: string): string | undefined {
  if (!LARGE_NUMBER.test(source)) return undefined;
  let isInString = false;
  for (const [token] of source.matchAll(TOKEN)) {
    if (token === '"') isInString = !isInString;
    else if (!isInString && isChanged(token)) return token;
  }
  return undefined;
}

/** An integer may be written with a fraction of zeros, or with an exponent that overflows. */
function isChanged(token: string): boolean {
  const [, digits] = /^-?(\d+)(\.0+)?([eE][+-]?0+)?$/.exec(token) ?? [];
  if (digits) return String(Number(digits)) !== digits;
  return /^-?\d/.test(token) && !Number.isFinite(Number(token));
}
