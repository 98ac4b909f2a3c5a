/** Finds room for a label beside one of many nodes. */

import { SMALL_RING } from '../tint';
import { type Geometry, innermost, nodeTurn, type Point, polar } from './geometry';
import type { Size } from './placement';

/** Whether the nodes are so close that a mark or an arrow between neighbours has no room of its own. */
export const isCrowded = (g: Geometry): boolean => g.dots || (g.nodes > SMALL_RING && g.disc < 14);

export type Label = Point & Size;

/** Room for the carts outside a circle of nodes, and for a node's mark or number inside it. */
const CLEARANCE_PX = { outside: 17, inside: 30 };
const GAP_PX = 2;
const STEPS_MAX = 12;

/** The places that a label tries, as steps along the ring and rows away from it. The nearest is first. */
const TRIES = [0, 1]
  .flatMap((row) =>
    Array.from({ length: 2 * STEPS_MAX + 1 }, (_, i) => ({ row, step: i - STEPS_MAX })),
  )
  .sort((a, b) => Math.hypot(a.step, 3 * a.row) - Math.hypot(b.step, 3 * b.row));

const overlap = (one: Label, other: Label): boolean =>
  Math.abs(one.x - other.x) < (one.width + other.width) / 2 + GAP_PX &&
  Math.abs(one.y - other.y) < (one.height + other.height) / 2 + GAP_PX;

function* placesOf(g: Geometry, node: number, size: Size, isOutside: boolean): Generator<Label> {
  for (const { row, step } of TRIES) {
    const turn = nodeTurn(g, node) + (step * size.height) / (12 * g.orbit);
    const way = polar(turn, 1);
    const depth =
      (Math.abs(way.x) * size.width + Math.abs(way.y) * size.height) * (0.5 + row * 1.1);
    const radius = isOutside
      ? Math.max(g.out, g.orbit + g.disc + Math.min(CLEARANCE_PX.outside, g.orbit / 12)) + depth
      : innermost(g) - Math.max(CLEARANCE_PX.inside, g.disc + 6) - depth;
    // The large number needs the middle.
    if (radius - depth / 2 > g.orbit * 0.5) yield { ...polar(turn, radius), ...size };
  }
}

/**
 * Returns the nearest free place, or undefined if there is none. It prefers the outside, which
 * leaves the inside to the arrows, unless something else needs the outside.
 */
export function placeBeside(
  g: Geometry,
  node: number,
  size: Size,
  taken: readonly Label[],
  mayBeOutside = true,
): Label | undefined {
  const isFree = (label: Label): boolean =>
    Math.abs(label.x) <= (g.width - label.width) / 2 &&
    Math.abs(label.y) <= (g.height - label.height) / 2 &&
    !taken.some((other) => overlap(label, other));
  for (const isOutside of mayBeOutside ? [true, false] : [false]) {
    for (const label of placesOf(g, node, size, isOutside)) if (isFree(label)) return label;
  }
  return undefined;
}
