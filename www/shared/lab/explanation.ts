/** The explanation of a failed history, as a report carries it. */

import type { Fault } from './file.ts';

/** The result of one call of `merge`, `add` or `remove`. */
export interface Card {
  /** Counted from 1. An edit and the merge before it have the same number. */
  step: number;
  title: string;
  via?: string;
  /** The client's side of a network partition, if there is one. */
  side?: 'from' | 'to';
  /** The indices of the cards that this cart was made from. */
  parents: number[];
  /** What the solution's `items` returns for the cart, or null if it fails. */
  items: string[] | null;
}

export interface Explanation {
  cards: Card[];
  faults: { step: number; fault: Fault }[];
  /** The first wrong card, as an index, and why it is wrong. */
  wrong: { card: number; expected: string[]; sentence: string };
}
