/** The sizes that a new ring of workers can have, and what they need. */

import { NODES_MAX } from '../../live/acting/commands';

export const NODES_MIN = 6;
export const BOARD_SIZES = [3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 24, 36, 48];
export const SHOP_SIZES = [NODES_MIN, 12, 24, 36, 48, NODES_MAX];

/** The memory of the tab in Chromium, fitted to `npm run bench -- live-shop`. */
const GIGABYTES = { page: 0.2, node: 0.0096 };

export function memoryNote(nodes: number): string {
  const gigabytes = GIGABYTES.page + nodes * GIGABYTES.node;
  return `${nodes} nodes need about ${gigabytes.toFixed(1)} GB of memory.`;
}

/** Returns the size to offer after a start that could not finish, if there is a smaller one. */
export const smallerSize = (total: number, running: number): number | undefined =>
  SHOP_SIZES.findLast((size) => size < total && size <= Math.max(running, NODES_MIN));
