/** Lists of nodes' names inside a sentence. */

import { listed } from '../../shared/prose.ts';

const NAMES_MAX = 6;

/** Lists names. Of more than `most`, it counts those beyond the first few. */
export function listOf(names: readonly string[], most = NAMES_MAX): string {
  const first = names.slice(0, NAMES_MAX - 1);
  const shown = names.length > most ? [...first, `${names.length - first.length} others`] : names;
  return listed(shown);
}
