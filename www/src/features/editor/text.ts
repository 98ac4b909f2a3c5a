/** Formats JSON for the editor. */

const LETTERS = 66;

/** Line breaks inside strings are escaped, so only those between tokens are replaced. */
export const oneLine = (json: unknown): string =>
  JSON.stringify(json, null, 1).replace(/\n\s*/g, ' ');

/** As people write JSON by hand: what fits into one line stands in one. */
export function laidOut(json: unknown, indent = ''): string {
  const flat = oneLine(json);
  const fits = indent.length + flat.length <= LETTERS;
  if (fits || typeof json !== 'object' || json === null) return flat;
  const inner = `${indent}  `;
  const parts = Array.isArray(json)
    ? json.map((one) => laidOut(one, inner))
    : Object.entries(json).map(([name, one]) => `${JSON.stringify(name)}: ${laidOut(one, inner)}`);
  const [open, close] = Array.isArray(json) ? ['[', ']'] : ['{', '}'];
  return `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${indent}${close}`;
}
