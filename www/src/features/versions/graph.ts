/** Where the versions of a key are drawn: a column for each step from old to new. */

interface Covering {
  /** Places, in the same list, of those that it covers. */
  covers: readonly number[];
}

/** Where a card lies: its column, and its row among those beside it. */
export interface Cell {
  column: number;
  row: number;
  rows: number;
}

/** Of versions that stand beside each other no more are drawn. */
const ROWS = 3;

/** How many versions lie, one after the other, before each. */
export function depths(made: readonly Covering[]): number[] {
  const found: number[] = [];
  for (const { covers } of made) {
    found.push(covers.length ? 1 + Math.max(...covers.map((old) => found[old] ?? 0)) : 0);
  }
  return found;
}

/** The newest columns with a cell for each card; none for what has no room. */
export function cellsOf(made: readonly Covering[], columns: number): (Cell | null)[] {
  const depth = depths(made);
  const first = Math.max(0, Math.max(...depth, 0) + 1 - columns);
  const beside = (at: number) => depth.flatMap((other, i) => (other === depth[at] ? [i] : []));
  return made.map((_, i) => {
    const all = beside(i).slice(-ROWS);
    const row = all.indexOf(i);
    const column = (depth[i] ?? 0) - first;
    return row < 0 || column < 0 ? null : { column, row, rows: all.length };
  });
}
