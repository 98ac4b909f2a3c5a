/** A ring's secret: 128 bits, written as 32 hex digits in either case. */

/** Explains why `text` is not a secret, without quoting it. Returns null for a valid one. */
export function secretError(text: string): string | null {
  const allowed = 'allowed 32 hex digits (0-9, a-f, A-F)';
  if (text.length !== 32) return `found ${text.length} characters, ${allowed}`;
  const index = text.search(/[^0-9a-f]/i);
  return index < 0 ? null : `found a non-hex character at position ${index + 1}, ${allowed}`;
}
