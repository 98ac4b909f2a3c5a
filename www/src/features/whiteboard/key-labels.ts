/** Shortens the names of keys so that no two of them look alike. */

import type { RunView } from '../../state/run-store';
import { visible } from '../../ui/invisible';

/** With a number after it, a label still fits on the ring. */
const CHARACTERS_MAX = 20;
const HEAD = 6;
/** The characters that are shown on each side of the first difference between two names. */
const AROUND = 6;

type Name = readonly string[];

/** Keeps the start and the end of a long name. */
function withoutMiddle(name: Name): string {
  if (name.length <= CHARACTERS_MAX) return name.join('');
  return [...name.slice(0, HEAD), '…', ...name.slice(HEAD + 1 - CHARACTERS_MAX)].join('');
}

/** Keeps the start of a name, and the part where it first differs from its most similar one. */
function aroundDifference(name: Name, others: readonly Name[]): string {
  const at = Math.max(...others.map((other) => name.findIndex((one, i) => one !== other[i])));
  const from = Math.max(HEAD, at - AROUND);
  const to = from + 2 * AROUND;
  const gap = from > HEAD ? '…' : '';
  const end = to < name.length ? '…' : '';
  return [...name.slice(0, HEAD), gap, ...name.slice(from, to), end].join('');
}

/** Returns a label for each key. Labels that would still be equal are numbered. */
export function keyLabels(
  run: Pick<RunView, 'keyName'>,
  keys: readonly string[],
): Map<string, string> {
  const names = [...new Set(keys)].map((key) => {
    const name = [...visible(run.keyName(key))];
    return { key, name, brief: withoutMiddle(name) };
  });
  const labels = new Map<string, string>();
  const uses = new Map<string, number>();
  for (const { key, name, brief } of names) {
    const alike = names.flatMap((one) =>
      one.brief === brief && one.key !== key ? [one.name] : [],
    );
    const label = alike.length > 0 ? aroundDifference(name, alike) : brief;
    const number = (uses.get(label) ?? 0) + 1;
    uses.set(label, number);
    labels.set(key, number > 1 ? `${label} (${number})` : label);
  }
  return labels;
}
