/** A network partition: which side each node is on. */

/** The ids of the nodes on either side of a network partition. */
export type Sides = [number[], number[]];

export interface Partition {
  sides: Sides;
  /**
   * Whether a node that neither side lists is on the second side, as a node that joins later must
   * be. Otherwise it reaches both sides.
   */
  isTotal?: boolean;
}

/** Returns null for a node that reaches both sides. */
export function sideOf({ sides, isTotal }: Partition, node: number): 0 | 1 | null {
  if (sides[0].includes(node)) return 0;
  return isTotal || sides[1].includes(node) ? 1 : null;
}

export function separates(partition: Partition, one: number, other: number): boolean {
  const [own, theirs] = [sideOf(partition, one), sideOf(partition, other)];
  return own !== null && theirs !== null && own !== theirs;
}
