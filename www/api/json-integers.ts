/** Finds the integers that a round trip through `JSON.parse` and `JSON.stringify` would change. */

/** Every integer with fewer digits is exact. */
const LONG_INTEGER = /\d{16}/;
/** An escape, a quote or a number. A pattern for whole strings could overflow the stack. */
const TOKEN = /\\.|"|\d[\d.eE+-]*/g;

/**
 * Returns the digits of the first such integer in valid JSON. It scans the text, because some
 * supported browsers do not give a reviver the source of a number.
 */
export function inexactInteger(source: string): string | undefined {
  if (!LONG_INTEGER.test(source)) return undefined;
  let isInString = false;
  for (const [token] of source.matchAll(TOKEN)) {
    if (token === '"') isInString = !isInString;
    else if (!isInString && /^\d+$/.test(token) && String(Number(token)) !== token) return token;
  }
  return undefined;
}
