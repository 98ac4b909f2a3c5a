/** What a text says where it is written: how JSON is laid out, and which repair is obvious. */

import type { Mistake } from '../../engine/types';

const LETTERS = 66;

/** As people write JSON by hand: what fits into one line stands in one. */
export function laidOut(json: unknown, indent = ''): string {
  // A line's end within a text is written as two letters, so these are all between its parts.
  const flat = JSON.stringify(json, null, 1).replace(/\n\s*/g, ' ');
  const fits = indent.length + flat.length <= LETTERS;
  if (fits || typeof json !== 'object' || json === null) return flat;
  const inner = `${indent}  `;
  const parts = Array.isArray(json)
    ? json.map((one) => laidOut(one, inner))
    : Object.entries(json).map(([name, one]) => `${JSON.stringify(name)}: ${laidOut(one, inner)}`);
  const [open, close] = Array.isArray(json) ? ['[', ']'] : ['{', '}'];
  return `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${indent}${close}`;
}

const NUMBER = /^-?\d+(\.\d+)?$/;
const SPAN = /^(?:a (?:whole )?number from )?(-?[\d.]+) to (-?[\d.]+)(?: |$)/;

/** The nearest number that is allowed; nothing where more than one thing could be meant. */
export function repairOf({ found, allowed }: Mistake): string {
  const [, low, high] = SPAN.exec(allowed) ?? [];
  if (!low || !high || !NUMBER.test(found)) return '';
  const x = Number(found);
  if (x < Number(low)) return low;
  return x > Number(high) ? high : '';
}
