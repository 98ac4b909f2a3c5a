/** In a larger ring, colours no longer tell nodes apart, and labels have no room. */
export const SMALL_RING = 12;

/** The class that sets `--tint` to a node's colour. A live ring gives `tints`. */
export const tintOf = (node: number, tints?: readonly number[]): string =>
  `tint-${(tints?.[node] ?? node) % SMALL_RING}`;
