/** Names the quorum with which the page compares a sloppy one. */

import type { Ring } from '../engine/types';

/** Without fallback nodes, R and W make a majority quorum only if each is the smallest majority. */
export function strictQuorumName({ n, r, w }: Pick<Ring, 'n' | 'r' | 'w'>): 'majority' | 'strict' {
  return r === w && w === Math.floor(n / 2) + 1 ? 'majority' : 'strict';
}
