/** Interprets what real nodes report of their storage, which includes every tombstone. */

import type { NodeReport, Version } from '../../engine/types';

/** Returns how many keys a node stores, including the deleted ones. */
export const recordsOf = (node: NodeReport | null | undefined): number =>
  node ? node.keys + node.deleted_keys : 0;

/** Drops the tombstones that stand beside a value. No client sees them, so they are no siblings. */
export function withoutHiddenTombstones(versions: Version[]): Version[] {
  const values = versions.filter(({ deleted }) => !deleted);
  return values.length > 0 ? values : versions;
}
