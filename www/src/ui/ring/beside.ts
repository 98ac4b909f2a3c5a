/** Finds room for a label beside one of many nodes. */

import { type Geometry, innermost, nodeTurn, type Point, polar } from './geometry';
import type { Size } from './placement';

export type Label = Point & Size;

/** Room for the carts outside a circle of nodes, and for a node's mark or number inside it. */
const CLEARANCE_PX = { outside: 17, inside: 30 };
const GAP_PX = 2;
const STEPS_MAX = 8;

/** The places that a label tries, as steps along the ring and rows away from it. The nearest is first. */
const TRIES = [0, 1, 2]
  .flatMap((row) =>
    Array.from({ length: 2 * STEPS_MAX + 1 }, (_, i) => ({ row, step: i - STEPS_MAX })),
  )
  .sort((a, b) => Math.hypot(a.step, 3 * a.row) - Math.hypot(b.step, 3 * b.row));

const overlap = (one: Label, other: Label): boolean =>
  Math.abs(one.x - other.x) < (one.width + other.width) / 2 + GAP_PX &&
  Math.abs(one.y - other.y) < (one.height + other.height) / 2 + GAP_PX;

/**
 * Returns the nearest free place, or undefined if there is none. Around a circle of nodes it is
 * outside, which leaves the inside to the arrows. A band, or a key's cards, need the outside.
 */
export function placeBeside(
  g: Geometry,
  node: number,
  { width, height }: Size,
  taken: readonly Label[],
  isOutside = g.onCircle,
): Label | undefined {
  for (const { row, step } of TRIES) {
    const turn = nodeTurn(g, node) + (step * height) / (12 * g.orbit);
    const way = polar(turn, 1);
    const depth = (Math.abs(way.x) * width + Math.abs(way.y) * height) * (0.5 + row * 1.1);
    const radius = isOutside
      ? g.orbit + g.disc + Math.min(CLEARANCE_PX.outside, g.orbit / 12) + depth
      : innermost(g) - Math.max(CLEARANCE_PX.inside, g.disc + 6) - depth;
    const label = { ...polar(turn, radius), width, height };
    const isOnStage =
      Math.abs(label.x) <= (g.width - width) / 2 && Math.abs(label.y) <= (g.height - height) / 2;
    // The large number needs the middle.
    if (isOnStage && radius > g.orbit * 0.5 && !taken.some((other) => overlap(label, other)))
      return label;
  }
  return undefined;
}
