/** Finds room for labels on the stage, clear of the nodes, the ring and each other. */

import { type Geometry, nodeAt, type Point, polar, turnOf } from './geometry';
import { type Box, overlap } from './words';

export interface Size {
  width: number;
  height: number;
}

export interface Placed {
  box: Box;
  /** False if even the best position overlaps a node or another label. */
  isClear: boolean;
}

const MARGIN = 6;
const DIRECTIONS = 32;
const EXTRA_DISTANCES = [0, 10, 24, 44];
const COLLISION_COST = 1000;

export const boxAround = ({ x, y }: Point, { width, height }: Size): Box => ({
  left: x - width / 2,
  right: x + width / 2,
  top: y - height / 2,
  bottom: y + height / 2,
});

const clamp = (value: number, low: number, high: number) => Math.max(low, Math.min(high, value));

export const nearestIn = (box: Box, { x, y }: Point): Point => ({
  x: clamp(x, box.left, box.right),
  y: clamp(y, box.top, box.bottom),
});

function distance(box: Box, point: Point): number {
  const { x, y } = nearestIn(box, point);
  return Math.hypot(x - point.x, y - point.y);
}

export class Placer {
  #nodes: Point[];

  /** Every placed label is appended to `taken`. */
  constructor(
    private readonly g: Geometry,
    private readonly taken: Box[],
  ) {
    this.#nodes = Array.from({ length: g.nodes }, (_, node) => nodeAt(g, node));
  }

  /** Places a label `gap` away from a point, preferably on the outside of the ring. */
  beside(anchor: Point, gap: number, size: Size): Placed {
    const candidates: [Point, number][] = [];
    for (const extra of EXTRA_DISTANCES) {
      for (let i = 0; i < DIRECTIONS; i++) {
        const way = polar(i / DIRECTIONS, 1);
        const centre = {
          x: anchor.x + way.x * (gap + extra) + (clamp(way.x * 1.6, -1, 1) * size.width) / 2,
          y: anchor.y + way.y * (gap + extra) + (clamp(way.y * 1.6, -1, 1) * size.height) / 2,
        };
        const turn = Math.abs(i / DIRECTIONS - turnOf(anchor));
        const offAxis = Math.abs(way.x * way.y);
        candidates.push([centre, extra * 1.5 + Math.min(turn, 1 - turn) * 80 + offAxis * 20]);
      }
    }
    return this.#best(candidates, size);
  }

  /** Places a label at the first of these points that has room. */
  among(centres: readonly Point[], size: Size): Placed {
    return this.#best(
      centres.map((centre, i) => [centre, i * 10]),
      size,
    );
  }

  #best(candidates: readonly [Point, number][], size: Size): Placed {
    const xMax = (this.g.width - size.width) / 2 - MARGIN;
    const yMax = (this.g.height - size.height) / 2 - MARGIN;
    let best = { box: boxAround({ x: 0, y: 0 }, size), cost: Infinity };
    for (const [{ x, y }, bias] of candidates) {
      if (bias >= best.cost) continue;
      const box = boxAround({ x: clamp(x, -xMax, xMax), y: clamp(y, -yMax, yMax) }, size);
      const cost = bias + this.#cost(box);
      if (cost < best.cost) best = { box, cost };
    }
    this.taken.push(best.box);
    return { box: best.box, isClear: best.cost < COLLISION_COST };
  }

  #cost(box: Box): number {
    const { g } = this;
    let depth = 0;
    for (const other of this.taken) depth += overlap(box, other);
    for (const node of this.#nodes) depth += Math.max(0, g.disc + 6 - distance(box, node));
    const near = distance(box, { x: 0, y: 0 });
    const far = Math.hypot(Math.max(-box.left, box.right), Math.max(-box.top, box.bottom));
    const overRing = Math.max(0, Math.min(g.badge + 4 - near, far - (g.out - g.band - 4)));
    // The inside of the circle belongs to the messages.
    const inside = g.onCircle && far < g.out + g.disc ? 250 : 0;
    return inside + (depth > 0 ? COLLISION_COST * (1 + depth) : 0) + overRing * 6;
  }
}
