/** Draws a request's path and its quorum. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { discPath, tintOf } from '../tint';
import {
  type Curve,
  centreOf,
  clockwise,
  flight,
  type Geometry,
  nodeAt,
  type Point,
  pt,
  shifted,
  split,
} from './geometry';
import { nearestIn } from './placement';
import { isOverSocket } from './sockets';
import type { Box } from './words';

const TIP = 'M2 0L-9 -5V5Z';
/** Kinds of arrow differ in their tips or their dashes, and not only in colour. */
const TIPS: Record<string, string> = {
  blocked: 'M-4.5 -4.5l9 9m0 -9l-9 9',
  transfer: `${TIP}M-6 0L-17 -5V5Z`,
  'to-client': 'M-8 -5L0 0L-8 5',
};

/** The shaft of a WebSocket's arrow is a double line, which ends at the tip's base. */
export function drawArrow(
  { a, c, b }: Curve,
  look: string,
  scale: number,
  isSocket = false,
): SVGTemplateResult {
  const shaft = `M${pt(a)}Q${pt(c)} ${pt(isSocket ? towards(b, c, 8 * scale) : b)}`;
  // A cross stays upright, or it could look like a plus.
  const degrees = look === 'blocked' ? 0 : (Math.atan2(b.y - c.y, b.x - c.x) * 180) / Math.PI;
  return svg`<g class="arrow ${look}${isSocket ? ' socket' : ''}"><path class="shaft" d=${shaft} />
    ${isSocket ? svg`<path class="shaft core" d=${shaft} />` : nothing}
    <path class="tip" d=${TIPS[look] ?? TIP}
      transform="translate(${pt(b)}) rotate(${degrees}) scale(${scale})" /></g>`;
}

function towards(from: Point, to: Point, distance: number): Point {
  const part = distance / (Math.hypot(to.x - from.x, to.y - from.y) || 1);
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}

/** An arrow between two nodes. It bends away from both the ring and the text in the centre. */
export const drawEdge = (g: Geometry, from: number, to: number, look: string): SVGTemplateResult =>
  drawArrow(edgeCurve(g, from, to), look, g.dots ? 0.55 : g.k, isOverSocket(g, from, to));

/** No arrow crosses the wall between two rings: it stays on the ring of its sender. */
export function edgeCurve(g: Geometry, from: number, to: number): Curve {
  if (g.split) {
    const [{ a, c, b }, centre] = [edgeCurve(g.split.ring, from, to), centreOf(g, from)];
    return { a: shifted(a, centre), c: shifted(c, centre), b: shifted(b, centre) };
  }
  const [a, b] = [nodeAt(g, from), nodeAt(g, to)];
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
  const offset = Math.hypot(middle.x, middle.y);
  const apex = Math.max(g.orbit * 0.36 + offset * 0.3, offset * 0.84);
  const side = offset < 1 ? flight(g, from, to, 0).c : middle;
  const c = towards({ x: 0, y: 0 }, side, 2 * apex - offset);
  return { a: towards(a, c, g.disc + 4), c, b: towards(b, c, g.disc + 8) };
}

/** The request from a client to a node, or the reply once there is one. */
export function drawClientEdge(g: Geometry, client: Box, node: number, isReply: boolean) {
  const at = nodeAt(g, node);
  const middle = (client.top + client.bottom) / 2;
  const isBeside = Math.abs(middle) < g.orbit / 2;
  const start = nearestIn(client, isBeside ? { x: at.x, y: middle } : at);
  const others = clockwise(g)
    .filter((other) => other !== node)
    .map((other) => nodeAt(g, other));
  const clearance = (c: Point) => {
    const path = Array.from({ length: 20 }, (_, i) => split({ a: start, c, b: at }, i / 20).at);
    const gaps = path.flatMap(({ x, y }) => [
      Math.hypot(x, y) / 2,
      ...others.map((one) => Math.hypot(x - one.x, y - one.y)),
    ]);
    return Math.min(g.disc * 1.15, ...gaps);
  };
  // The gentlest bend that passes the other nodes and the centre.
  const bends = [0.12, -0.12, 0.25, -0.25, 0.4, -0.4].map((bend) => ({
    x: (start.x + at.x) / 2 - (at.y - start.y) * bend,
    y: (start.y + at.y) / 2 + (at.x - start.x) * bend,
  }));
  // From the side, a level start crosses the ring instead of running along it.
  if (isBeside) bends.unshift({ x: start.x * 0.17 + at.x * 0.6, y: start.y });
  const c = bends.reduce((best, one) => (clearance(one) > clearance(best) ? one : best));
  const [a, b] = [towards(start, c, 5), towards(at, c, g.disc + 7)];
  return drawArrow(isReply ? { a: b, c, b: a } : { a, c, b }, 'to-client', g.k);
}

/** Moves a drawing from the origin to the centre of a node's ring. */
export const onRingOf = (g: Geometry, node: number, drawing: unknown): unknown =>
  g.split ? svg`<g transform="translate(${pt(centreOf(g, node))})">${drawing}</g>` : drawing;

/** Draws something on the ring, or on each of two. `isHere` says whether a node stands on it. */
export const onEachRing = (
  g: Geometry,
  draw: (ring: Geometry, isHere: (node: number) => boolean) => unknown,
): unknown =>
  g.split?.sides.map((nodes) =>
    onRingOf(
      g,
      nodes[0] ?? 0,
      draw(g.split?.ring ?? g, (node) => nodes.includes(node)),
    ),
  ) ?? draw(g, () => true);

/** A figure in the centre, with a few words below it. */
export function drawCount(figure: string, words: string, size: number): SVGTemplateResult {
  const small = Math.max(11, size * 0.75);
  return svg`<g class="centre" role="img" aria-label="${figure} ${words}">
    <text class="figure" y="-2" .style=${`font-size:${size * 1.4}px`}>${figure}</text>
    <text y=${small * 1.3} .style=${`font-size:${small}px`}>${words}</text></g>`;
}

export interface Quorum {
  title: string;
  need: number;
  /** The nodes whose replies counted, in order. */
  /** `node` is -1 for one that has left a live ring. */
  replies: { node: number; name: string }[];
  tints?: readonly number[];
}

/** One box for each reply that R or W requires. */
export function drawQuorum(
  { title, need, replies, tints }: Quorum,
  size: number,
): SVGTemplateResult {
  const pitch = size * Math.min(1.9, 7 / need);
  const side = pitch * 0.84;
  const boxes = Array.from({ length: need }, (_, i) => {
    const reply = replies[i];
    const text = reply && (reply.name.length > 2 ? '✓' : reply.name);
    const tint = reply && reply.node >= 0 ? tintOf(reply.node, tints) : 'departed';
    const zoneTint = Math.min(0, tints?.[reply?.node ?? -1] ?? 0);
    const box = zoneTint
      ? svg`<path d=${discPath(side / 2, zoneTint)} />`
      : svg`<rect x=${-side / 2} y=${-side / 2} width=${side} height=${side} rx=${side / 4} />`;
    return svg`<g class="slot ${reply ? `filled ${tint}` : ''}"
        transform="translate(${(i - (need - 1) / 2) * pitch} ${side / 2 + 2})">
      ${box}
      <text translate="no" y=${side * 0.2} .style=${`font-size:${side * 0.56}px`}>${text}</text></g>`;
  });
  return svg`<g class="centre" role="img"
      aria-label="${title}: ${replies.length} of ${need} replies">
    <rect class="knock" x=${-size * 2.3} y=${-size * 1.5} width=${size * 4.6}
      height=${size * 3.5} rx=${size * 0.6} />
    <text class="figure" y=${-size * 0.45} .style=${`font-size:${size}px`}>${title}</text>
    ${boxes}</g>`;
}
