/** Finds room for labels on the stage, clear of the nodes, the ring and each other. */

import { type Geometry, nodeAt, ORIGIN, type Point, polar, turnOf } from './geometry';
import { type Box, overlap } from './words';

export interface Size {
  width: number;
  height: number;
}

export interface Placed {
  box: Box;
  /** False if even the best position overlaps a node or another label. */
  isClear: boolean;
  /** True if the label belongs to a node, but is not nearer to it than to all others. */
  isDetached: boolean;
  /** The cost of the risk that it is taken for another node's. */
  ambiguity: number;
}

const MARGIN = 6;
const DIRECTIONS = 32;
const EXTRA_DISTANCES = [0, 10, 24, 44];
/** A detached card may need a longer leader line. */
const DETACHED_DISTANCES = [70, 110];
const COLLISION_COST = 10_000;
const DETACHED_COST = 2000;
/** For a card that is nearest to its own node, but in line with another. */
const DOUBT_COST = 120;
/** For a card that on a phone also touches that node, or is inside `cardsFrom`. A detached card is clearer. */
const TOUCH_COST = 3000;
/** Every other node must be this much further from a card than its own; `CLEAR_PX` is better. */
const NEARER_PX = 4;
const CLEAR_PX = 20;
/** The most orders in which `placeAll` tries one set of labels. */
const ORDERS_MAX = 6;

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

/** Returns the least distance between a node's centre and its card. */
export const cardReach = ({ disc, orbit, cardsFrom = 0 }: Geometry): number =>
  Math.max(disc, cardsFrom - orbit);

/** The inner loop of the placement, so it avoids allocation and the slow `Math.hypot`. */
function distance(box: Box, { x, y }: Point): number {
  const dx = Math.max(0, box.left - x, x - box.right);
  const dy = Math.max(0, box.top - y, y - box.bottom);
  return Math.sqrt(dx * dx + dy * dy);
}

/** Whether a point is level with a box, or directly above or below it. */
const isInLine = ({ left, right, top, bottom }: Box, { x, y }: Point): boolean =>
  (left <= x && x <= right) || (top <= y && y <= bottom);

/** Returns the distance from a point to the line segment between `a` and `b`. */
function offSegment(a: Point, b: Point, { x, y }: Point): number {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const u = clamp(((x - a.x) * dx + (y - a.y) * dy) / (dx * dx + dy * dy || 1), 0, 1);
  return Math.hypot(a.x + u * dx - x, a.y + u * dy - y);
}

/** Returns a point on a card that a line from its node reaches without touching another node. */
export function leaderEnd(g: Geometry, box: Box, owner: number): Point | undefined {
  const home = nodeAt(g, owner);
  const others = Array.from({ length: g.nodes }, (_, i) =>
    i === owner ? [] : nodeAt(g, i),
  ).flat();
  const [x, y] = [(box.left + box.right) / 2, (box.top + box.bottom) / 2];
  return [home, { x, y: home.y }, { x: home.x, y }]
    .map((aim) => nearestIn(box, aim))
    .find((end) => others.every((at) => offSegment(home, end, at) >= g.disc + 2));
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

  /** Places a node's card `gap` away from its disc, nearer to it than to any other node. */
  atNode(node: number, gap: number, size: Size): Placed {
    const distances = [...EXTRA_DISTANCES, ...DETACHED_DISTANCES];
    const candidates = this.#around(nodeAt(this.g, node), cardReach(this.g) + gap, size, distances);
    return this.#best(candidates, size, node);
  }

  /** Places a label `gap` away from a point. */
  beside(anchor: Point, gap: number, size: Size): Placed {
    return this.#best(this.#around(anchor, gap, size, EXTRA_DISTANCES), size);
  }

  /** Returns centres with their costs, which favour the outside of the ring. */
  #around(anchor: Point, gap: number, size: Size, distances: readonly number[]): [Point, number][] {
    const candidates: [Point, number][] = [];
    const ring = this.#centreNear(anchor);
    const outwards = turnOf({ x: anchor.x - ring.x, y: anchor.y - ring.y });
    for (const extra of distances) {
      for (let i = 0; i < DIRECTIONS; i++) {
        const way = polar(i / DIRECTIONS, 1);
        const centre = {
          x: anchor.x + way.x * (gap + extra) + (clamp(way.x * 1.6, -1, 1) * size.width) / 2,
          y: anchor.y + way.y * (gap + extra) + (clamp(way.y * 1.6, -1, 1) * size.height) / 2,
        };
        const turn = Math.abs(i / DIRECTIONS - outwards);
        const offAxis = Math.abs(way.x * way.y);
        candidates.push([centre, extra * 1.5 + Math.min(turn, 1 - turn) * 80 + offAxis * 20]);
      }
    }
    return candidates;
  }

  /** Places a label at the first of these points that has room. */
  among(centres: readonly Point[], size: Size): Placed {
    return this.#best(
      centres.map((centre, i) => [centre, i * 10]),
      size,
    );
  }

  #best(candidates: readonly [Point, number][], size: Size, owner?: number): Placed {
    const xMax = (this.g.width - size.width) / 2 - MARGIN;
    const yMax = (this.g.height - size.height) / 2 - MARGIN;
    let best = { box: boxAround({ x: 0, y: 0 }, size), cost: Infinity };
    for (const [{ x, y }, bias] of candidates) {
      if (bias >= best.cost) continue;
      const box = boxAround({ x: clamp(x, -xMax, xMax), y: clamp(y, -yMax, yMax) }, size);
      let cost = bias + this.#cost(box);
      if (cost < best.cost) cost += this.#ambiguity(box, owner);
      if (cost < best.cost) best = { box, cost };
    }
    this.taken.push(best.box);
    const ambiguity = this.#ambiguity(best.box, owner);
    return {
      box: best.box,
      isClear: best.cost < COLLISION_COST,
      isDetached: ambiguity >= DETACHED_COST && ambiguity !== TOUCH_COST,
      ambiguity,
    };
  }

  /** Returns the cost of a card that could be taken for another node's. */
  #ambiguity(box: Box, owner?: number): number {
    const home = this.#nodes[owner ?? -1];
    if (!home) return 0;
    const { disc, cardsFrom = 0 } = this.g;
    const isInside = distance(box, ORIGIN) < cardsFrom;
    const own = distance(box, home);
    const rivals = this.#nodes.filter((at) => at !== home && distance(box, at) < own + 2 * disc);
    const nearest = Math.min(...rivals.map((at) => distance(box, at)));
    if (nearest >= own + NEARER_PX) {
      const isDoubtful = !isInLine(box, home) && rivals.some((at) => isInLine(box, at));
      if (isInside || (isDoubtful && this.g.phone && nearest < disc + CLEAR_PX)) return TOUCH_COST;
      return 5 * Math.max(0, CLEAR_PX - (nearest - own)) + (isDoubtful ? DOUBT_COST : 0);
    }
    // A detached card must not look attached to any node, except by its leader line.
    const isApart = !isInside && nearest >= disc + CLEAR_PX && leaderEnd(this.g, box, owner ?? 0);
    return isApart ? DETACHED_COST : 100 * COLLISION_COST;
  }

  /** Returns the centre of the ring on a point's side of the wall. */
  #centreNear({ x, y }: Point): Point {
    const { split } = this.g;
    return split?.centres[Number((split.isStacked ? y : x) > 0)] ?? ORIGIN;
  }

  #cost(box: Box): number {
    const { g } = this;
    let depth = 0;
    for (const other of this.taken) depth += overlap(box, other);
    for (const node of this.#nodes) depth += Math.max(0, g.disc + 6 - distance(box, node));
    const { x, y } = this.#centreNear({ x: box.left, y: box.top });
    const near = distance(box, { x, y });
    const far = Math.hypot(
      Math.max(x - box.left, box.right - x),
      Math.max(y - box.top, box.bottom - y),
    );
    const overRing = Math.max(0, Math.min(g.badge + 4 - near, far - (g.out - g.band - 4)));
    // The inside of the circle belongs to the messages.
    const inside = g.onCircle && far < g.out + g.disc ? 250 : 0;
    return inside + (depth > 0 ? COLLISION_COST * (1 + depth) : 0) + overRing * 6;
  }
}

/** A label that is waiting for a position. */
export interface Request {
  place(placer: Placer): Placed;
  /** An optional label is placed last, and its failure does not count. */
  isOptional?: boolean;
}

export interface Outcome<T> {
  /** In the order of the requests. */
  placed: [T, Placed][];
  /** Less than 1 if every label has a proper position. */
  faults: number;
}

function faultsOf({ isClear, isDetached, ambiguity }: Placed): number {
  if (!isClear) return 10;
  if (isDetached) return 1;
  return ambiguity === TOUCH_COST ? 2 : ambiguity >= DOUBT_COST ? 0.01 : 0;
}

/** Places the labels one by one. If one fails, it starts again with that label first. */
export function placeAll<T extends Request>(
  g: Geometry,
  taken: readonly Box[],
  requests: readonly T[],
): Outcome<T> {
  let best: Outcome<T> = { placed: [], faults: Infinity };
  let order = requests;
  for (let attempt = 0; attempt < ORDERS_MAX; attempt++) {
    const placer = new Placer(g, [...taken]);
    const placed = order.map((one): [T, Placed] => [one, one.place(placer)]);
    const failed = placed.filter(([one, result]) => !one.isOptional && faultsOf(result) > 0);
    const faults = failed.reduce((sum, [, result]) => sum + faultsOf(result), 0);
    if (faults < best.faults) best = { placed, faults };
    const next = failed.sort(([, a], [, b]) => faultsOf(a) - faultsOf(b)).at(-1)?.[0];
    if (!next || next === order[0]) break;
    order = [next, ...order.filter((one) => one !== next)];
  }
  best.placed.sort(([a], [b]) => requests.indexOf(a) - requests.indexOf(b));
  return best;
}
