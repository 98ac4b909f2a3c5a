/** Recognises an exercise on vector clocks, whose counters would otherwise be read as tokens. */

import type { Span } from './asking.ts';

const NAMED = /\b(?:vector[ -](?:clock|timestamp)|version[ -]vector)s?\b/gi;
const RING = /\b(?:ring|tokens?|hash\w*|chord|positions?|vnodes?|joins?)\b/i;
/** Brackets, with at most one more level inside, as in the paper's ([Sx, 2], [Sy, 1]). */
const GROUP = /[[({<⟨](?:[^[\](){}<>⟨⟩\n]|[[(][^[\]()\n]{1,30}[\])]){3,200}[\])}>⟩]/g;
const ENTRY = /\b([a-z]\w*)["']? ?[:=,] ?\d+/gi;

const spanOf = ({ 0: text, index }: RegExpExecArray): Span => ({
  start: index,
  end: index + text.length,
});

/** Returns the parts that suggest vector clocks: their name, or two lists that share a node. */
export function vectorClocksIn(text: string): Span[] {
  if (RING.test(text)) return [];
  const groups = [...text.matchAll(GROUP)]
    .map((group) => ({
      group,
      names: new Set([...group[0].matchAll(ENTRY)].map(([, name]) => name)),
    }))
    .filter(({ names }) => names.size > 0);
  const all = groups.flatMap(({ names }) => [...names]);
  // Single pairs such as (A, 10), (A, 50) are a node's tokens.
  const areClocks = all.length > groups.length && new Set(all).size < all.length;
  return (areClocks ? groups.map(({ group }) => group) : [...text.matchAll(NAMED)]).map(spanOf);
}
