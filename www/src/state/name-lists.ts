/** Lists of nodes' names inside a sentence. */

import { listed } from '../../shared/prose.ts';

const NAMES_MAX = 6;

/** Lists names, and counts those beyond the first few. */
export function listOf(names: readonly string[]): string {
  const others = names.length - (NAMES_MAX - 1);
  const shown = others > 1 ? [...names.slice(0, NAMES_MAX - 1), `${others} others`] : names;
  return listed(shown);
}
