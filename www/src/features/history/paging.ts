/** Moves the window of requests that the History view draws. */

import type { History } from '../../engine/types';

/** How many requests are drawn at a time. */
export const WINDOW = 24;

/** The window is around the request `focus`, or starts at `first`, or else follows the present. */
export interface Position {
  focus?: number;
  first?: number;
}

/** Returns the window that ends where this one starts, or null at the start of the history. */
export const earlier = ({ first }: History): Position | null =>
  first > 0 ? { first: Math.max(0, first - WINDOW) } : null;

/** Returns the window that starts where this one ends, or null at the end of the history. */
export function later({ first, requests, total }: History): Position | null {
  const end = first + requests.length;
  if (end >= total) return null;
  return end + WINDOW < total ? { first: end } : {};
}
