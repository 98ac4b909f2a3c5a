/**
 * When was it decided? So many futures say yes from each moment of the run; where that changes most
 * is found by halving. Between two known moments that say nearly the same nobody looks.
 */

/** How many say yes, by the moment’s index in its list. */
export type Known = ReadonlyMap<number, number>;

/** The two ends, and a few between them, as a run may come back to where it began. */
const GRID = 5;

/** Differences up to this are chance: three times what two counts of one share differ by. */
export const noiseOf = (runs: number): number => 3 * Math.sqrt(runs / 2);

interface Gap {
  from: number;
  to: number;
  change: number;
}

function gapsOf(known: Known): Gap[] {
  const indices = [...known.keys()].sort((a, b) => a - b);
  return indices.slice(1).map((to, i) => {
    const from = indices[i] ?? 0;
    return { from, to, change: (known.get(to) ?? 0) - (known.get(from) ?? 0) };
  });
}

/** Which of `length` moments to look at next; null when what is left to find is chance. */
export function nextIndex(known: Known, length: number, noise: number): number | null {
  for (const end of [length - 1, 0]) if (!known.has(end)) return end;
  const open = gapsOf(known).filter(({ from, to }) => to - from > 1);
  const size = (gap: Gap) => (known.size < GRID ? gap.to - gap.from : Math.abs(gap.change));
  const [widest] = open.sort((a, b) => size(b) - size(a));
  if (!widest || (known.size >= GRID && size(widest) <= noise)) return null;
  return Math.floor((widest.from + widest.to) / 2);
}

/** Steps that are more than chance and hang on one moment, the greatest first. */
export const stepsOf = (known: Known, noise: number): Gap[] =>
  gapsOf(known)
    .filter(({ from, to, change }) => to - from === 1 && Math.abs(change) > noise)
    .sort((a, b) => Math.abs(b.change) - Math.abs(a.change));
