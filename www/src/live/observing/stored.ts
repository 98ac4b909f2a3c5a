/** Interprets what real nodes report of their storage, which includes every tombstone. */

import type { NodeReport } from '../../engine/types';

/** Returns how many keys a node stores, including the deleted ones. */
export const recordsOf = (node: NodeReport | null | undefined): number =>
  node ? node.keys + node.deleted_keys : 0;
