/** Says what a version of a cart has changed, for a lesson's cards. */

import { itemsOf as itemsIn, returnedIn, without } from '../../state/items';
import { valueText } from '../../state/text';
import type { Card } from './stored';

const itemsOf = ({ version: [{ value }] }: Card): string[] => itemsIn(valueText(value));

const parentsOf = (card: Card, all: readonly Card[]): Card[] =>
  card.covers.flatMap((index) => all[index] ?? []);

/** Returns such as `+ tea` and `− eggs`; nothing for a merge, or if no item of its parent is left. */
export function changesOf(card: Card, all: readonly Card[]): string[] {
  const [parent, other] = parentsOf(card, all);
  if (!parent || other) return [];
  const before = itemsOf(parent);
  const after = itemsOf(card);
  const removed = without(before, after);
  if (removed.length === before.length) return [];
  return [
    ...without(after, before).map((item) => `+\u00a0${item}`),
    ...removed.map((item) => `−\u00a0${item}`),
  ];
}

/** Returns the items of a merge that one of the merged siblings had removed. */
export function resurfacedIn(card: Card, all: readonly Card[]): string[] {
  const siblings = parentsOf(card, all);
  const returned = siblings.flatMap((sibling) => {
    const before = parentsOf(sibling, all).flatMap(itemsOf);
    return returnedIn(itemsOf(card), { before, after: itemsOf(sibling) });
  });
  return siblings.length > 1 ? [...new Set(returned)] : [];
}
