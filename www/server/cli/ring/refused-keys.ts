/** Lists the keys that replicas cannot merge, for the `ring` commands. */

import type { Status } from '../../../shared/host/operator.ts';
import { mergeAdvice, refusedText } from '../../../shared/refusal-text.ts';

/** Returns a line for each key, and advice. */
export function refusedKeyLines(status: Status): string[] {
  const { refused_keys: keys, has_more_refused_keys } = status;
  const [first] = keys;
  if (!first) return [];
  return [
    ...keys.map((key) => `${refusedText(key)}.`),
    ...(has_more_refused_keys
      ? ['Those nodes refuse more keys, which their own status lists.']
      : []),
    `${mergeAdvice(status, keys.length === 1 ? first.path : 'KEY')}.`,
  ];
}
