/** The shelf of a class: what its devices put with one tap, and its wall shows as it is. */

export const GOODS: readonly string[] = ['bread', 'milk', 'eggs', 'apples', 'cheese', 'tea'];
