/** Compares the items of carts. */

/** A version's items, and those of the versions that its writer had read. */
export interface Edit {
  before: readonly string[];
  after: readonly string[];
}

export const itemsOf = (value: string): string[] =>
  value.split(',').flatMap((item) => item.trim() || []);

export const without = (items: readonly string[], others: readonly string[]): string[] =>
  items.filter((item) => !others.includes(item));

/** Returns the items of a merge that the writer of one of its siblings had removed. */
export const returnedIn = (merge: readonly string[], { before, after }: Edit): string[] =>
  without(before, after).filter((item) => merge.includes(item));
