/** Bends the shop's arrows around the nodes, their envelopes and the large number. */

import { edgeCurve } from './activity';
import { isCrowded } from './beside';
import { type Curve, type Geometry, nodeAt, nodeTurn, type Point, polar, split } from './geometry';
import type { HintCount } from './hint-counts';
import type { Size } from './placement';

export interface Obstacles {
  hints: readonly HintCount[];
  centre: Point & Size;
}

/** A node, or its envelope if it has one and `isHint` is set. */
interface End {
  node: number;
  isHint?: boolean;
}

const GAP_PX = 5;
const STEPS = Array.from({ length: 41 }, (_, i) => i / 40);
/** How far the control point lies towards the centre, relative to the chord. The best comes first. */
const BENDS = [0.35, 0.5, 0.2, 0.65, 0.8, 0.05, 1, -0.15, -0.3, -0.5];

export const covers = (box: Point & Size, { x, y }: Point): boolean =>
  Math.abs(x - box.x) < box.width / 2 + GAP_PX && Math.abs(y - box.y) < box.height / 2 + GAP_PX;

function section(curve: Curve, from: number, to: number): Curve {
  const end = split(curve, to);
  const start = split({ a: curve.a, c: end.l, b: end.at }, from / to);
  return { a: start.at, c: start.r, b: end.at };
}

/** Neighbours in a crowded ring are so close that an arrow between them must swing far inwards to be seen. */
export function loop(g: Geometry, from: number, to: number): Curve {
  const turns = ((nodeTurn(g, to) - nodeTurn(g, from) + 1.5) % 1) - 0.5;
  if (Math.abs(turns) > 0.15 || !g.onCircle || g.split || !isCrowded(g))
    return edgeCurve(g, from, to);
  const depth = g.orbit * Math.min(0.95, 0.45 + 0.14 * Math.abs(turns) * g.nodes);
  const end = (node: number) => polar(nodeTurn(g, node), g.orbit - g.disc - 2);
  return { a: end(from), c: polar(nodeTurn(g, from) + turns / 2, g.orbit - depth), b: end(to) };
}

/** Returns the curve between two ends that is hidden least. */
export function route(g: Geometry, { hints, centre }: Obstacles, sender: number, to: End): Curve {
  const from: End = { node: sender };
  let best = { curve: edgeCurve(g, from.node, to.node), hidden: Infinity };
  if (g.dots || (g.onCircle && isCrowded(g))) return loop(g, sender, to.node);
  const envelopeOf = ({ node, isHint }: End) =>
    hints.find((it) => isHint && it.holder === node && Math.hypot(it.x, it.y) < g.orbit);
  const placeOf = (end: End): Point => envelopeOf(end) ?? nodeAt(g, end.node);
  const isOnDisc = (disc: Point, { x, y }: Point) =>
    Math.hypot(x - disc.x, y - disc.y) < g.disc + GAP_PX;
  const isAt = ({ node }: End, at: Point) =>
    isOnDisc(nodeAt(g, node), at) || hints.some((it) => it.holder === node && covers(it, at));
  const discs = Array.from({ length: g.nodes }, (_, node) => nodeAt(g, node));
  const boxes = [centre, ...hints];
  const isHidden = (at: Point) =>
    boxes.some((box) => covers(box, at)) || discs.some((disc) => isOnDisc(disc, at));
  const [origin, b] = [placeOf(from), placeOf(to)];
  const inwards = Math.sign(origin.x * b.y - origin.y * b.x) || 1;
  // An arrow can also leave by the side of its disc, and so clear the envelope.
  const side = polar(nodeTurn(g, from.node) + inwards / 4, g.disc);
  const starts = [origin, { x: origin.x + side.x, y: origin.y + side.y }];
  for (const { a, bend } of starts.flatMap((a) => BENDS.map((bend) => ({ a, bend })))) {
    const c = {
      x: (a.x + b.x) / 2 - (b.y - a.y) * bend * inwards,
      y: (a.y + b.y) / 2 + (b.x - a.x) * bend * inwards,
    };
    const path = STEPS.map((step) => split({ a, c, b }, step).at);
    const first = path.findLastIndex((at) => isAt(from, at)) + 1;
    const last = path.findIndex((at) => isAt(to, at)) - 1;
    const [start = 1, end = 0] = [STEPS[first], STEPS[last]];
    // An arrow that only passes its own node's envelope would seem to carry a hint.
    const passed = [from, to].filter(({ node, isHint }) =>
      hints.some((it) => !isHint && it.holder === node && path.some((at) => covers(it, at))),
    );
    const hidden = path.slice(first, last).filter(isHidden).length + passed.length;
    if (end - start > 0.25 && hidden < best.hidden)
      best = { curve: section({ a, c, b }, start, end), hidden };
    if (best.hidden === 0) break;
  }
  return best.curve;
}
