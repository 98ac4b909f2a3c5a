/**
 * Places the cards of an explanation on a grid. Time runs downwards, and the two sides of a network
 * partition are side by side. Rows count from 0, and `x` is a percentage of the width.
 */

import type { Card, Explanation } from './explanation.ts';

export interface Place {
  row: number;
  /** The centre. A card is half as wide as the grid. */
  x: number;
}

/** An arrow. Between the rows of its two cards, it runs straight down at `x`. */
export interface Edge {
  from: Place;
  to: Place;
  x: number;
}

export interface Layout {
  cards: Place[];
  /** The row of each fault. */
  faults: number[];
  /** The rows from each partition up to, but without, the row in which it ends. */
  partitions: [number, number][];
  edges: Edge[];
}

const HALF_CARD = 25;
const centreOf = ({ side }: Card): number => (side === 'from' ? 25 : side === 'to' ? 75 : 50);

export function layOut({ cards, faults }: Explanation): Layout {
  const places: Place[] = [];
  const faultRows: number[] = [];
  const lastRow = (rows: number[]) => Math.max(faultRows.at(-1) ?? -1, ...rows);
  for (const card of cards) {
    while ((faults[faultRows.length]?.step ?? Infinity) < card.step) {
      faultRows.push(lastRow(places.map(({ row }) => row)) + 1);
    }
    const x = centreOf(card);
    const above = places.filter(
      (place, i) => card.parents.includes(i) || Math.abs(place.x - x) < 2 * HALF_CARD,
    );
    places.push({ row: lastRow(above.map(({ row }) => row)) + 1, x });
  }

  const end = lastRow(places.map(({ row }) => row));
  const changes = faults.flatMap(({ fault }, i) =>
    'cut' in fault || 'heal' in fault ? { isCut: 'cut' in fault, row: faultRows[i] ?? end } : [],
  );
  const partitions = changes.flatMap(({ isCut, row }, i): Layout['partitions'] =>
    isCut ? [[row, changes[i + 1]?.row ?? end]] : [],
  );
  const edges = cards.flatMap(({ parents }, i) =>
    parents.map((parent) => route(places[parent] as Place, places[i] as Place, places)),
  );
  return { cards: places, faults: faultRows, partitions, edges };
}

/** Chooses a path that passes behind no card, and if possible behind no fault's label. */
function route(from: Place, to: Place, places: readonly Place[]): Edge {
  const between = places.filter(({ row }) => row > from.row && row < to.row);
  const isFree = (x: number) => between.every((place) => Math.abs(place.x - x) > HALF_CARD);
  const ends = from.x === 50 ? [to.x, from.x] : [from.x, to.x];
  const [near, far] = from.x + to.x > 100 ? [88, 12] : [12, 88];
  // The grid has a margin, so -1 and 101 are always free.
  const x = [...ends, near, far].find(isFree) ?? (near < 50 ? -1 : 101);
  return { from, to, x };
}
