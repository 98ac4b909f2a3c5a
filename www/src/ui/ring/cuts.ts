/** Cuts drawn as lines across the dial; a one-way cut is a gate with one arrowhead. Clogs are drawn
 * alike in amber dots: what is sent there comes, but late. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { Cut } from '../../engine/types';
import { drawEdge, edgeCurve } from './activity';
import {
  clockwise,
  type Geometry,
  nodeAt,
  nodeTurn,
  type Point,
  polar,
  pt,
  split,
  turnAt,
} from './geometry';

/** Runs of neighbours on the circle: [first, last], last may exceed the number of nodes. */
export function runs(members: ReadonlySet<number>, n: number): [number, number][] {
  const found: [number, number][] = [];
  for (let i = 0; i < n; i++) {
    if (!members.has(i) || members.has((i + n - 1) % n)) continue;
    let end = i;
    while (members.has((end + 1) % n) && end - i < n) end++;
    found.push([i, end]);
  }
  return found;
}

/** Passes along the arrow; the gate stands across the way that is shut. */
function gate(at: Point, angle: number): SVGTemplateResult {
  const degrees = (angle * 180) / Math.PI;
  return svg`<g transform="translate(${pt(at)}) rotate(${degrees})">
    <path class="cutt" d="M-30 0H24" /><path class="cuta" d="M34 0L20 -7V7Z" />
    <path class="cutt" d="M-8 -12H8M-8 12H8" /></g>`;
}

function severed(g: Geometry, run: [number, number], cut: Cut, fromSide: boolean) {
  const a = turnAt(g, run[0] - 0.5);
  const b = turnAt(g, run[1] + 0.5);
  const r = g.out - g.band - 4;
  const p = polar(a, r);
  const q = polar(b, r);
  const middle = { x: (p.x + q.x) / 4, y: (p.y + q.y) / 4 };
  const outwards = ((a + b) / 2 - 0.25) * Math.PI * 2;
  // What still passes goes from the `to` side to the `from` side.
  const passes = fromSide ? outwards : outwards + Math.PI;
  const name = caption(g, split({ a: p, c: { x: 0, y: 0 }, b: q }, 0.17).at, 'partition');
  return svg`<path class="cutl" d="M${pt(p)}Q0 0 ${pt(q)}" />
    ${cut.one_way ? gate(middle, passes) : g.onCircle ? name : nothing}`;
}

const captionSize = (g: Geometry): number =>
  Math.max(11, 13 * g.k, Math.min(11 * g.textScale, g.orbit / 10));

const caption = (g: Geometry, { x, y }: Point, text: string): SVGTemplateResult =>
  svg`<text x=${x} y=${y} .style=${`font-size:${captionSize(g)}px`}>${text}</text>`;

/** One link that drops messages in one direction. The arrow points the way that they are sent. */
const blocked = (g: Geometry, from: number, to: number): SVGTemplateResult =>
  svg`${drawEdge(g, from, to, 'blocked')}
    ${caption(g, split(edgeCurve(g, from, to), 0.35).at, '✕ messages lost')}`;

/** A cut of a few links only: a bar across each of them. */
function links(g: Geometry, cut: Cut, look: string): SVGTemplateResult[] {
  const drawn: SVGTemplateResult[] = [];
  for (const from of cut.from) {
    for (const to of cut.to) {
      if (drawn.length >= 24) return drawn;
      const a = nodeAt(g, from);
      const b = nodeAt(g, to);
      const at = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
      const angle = Math.atan2(b.y - a.y, b.x - a.x);
      const across = { x: -Math.sin(angle) * 16, y: Math.cos(angle) * 16 };
      const p = { x: at.x - across.x, y: at.y - across.y };
      const q = { x: at.x + across.x, y: at.y + across.y };
      const bar = svg`<path class="cutl" d="M${pt(p)}L${pt(q)}" />`;
      const isOnly = cut.from.length * cut.to.length === 1 && look === 'cut';
      if (cut.one_way && isOnly) drawn.push(blocked(g, from, to));
      else drawn.push(cut.one_way ? gate(at, angle + Math.PI) : bar);
    }
  }
  return drawn;
}

/** One side of a network partition: the convex hull of its nodes. */
function region(g: Geometry, side: readonly number[]): SVGTemplateResult {
  const corners = clockwise(g).filter((node) => side.includes(node));
  return svg`<path class="region" stroke-width=${g.disc * 3.2}
    d="M${corners.map((node) => pt(nodeAt(g, node))).join('L')}Z" />`;
}

export function drawCuts(
  g: Geometry,
  cuts: readonly Cut[],
  look: 'cut' | 'clog' = 'cut',
): SVGTemplateResult | typeof nothing {
  if (!cuts.length) return nothing;
  return svg`<g class=${look} aria-hidden="true">${cuts.map((cut) => {
    if (cut.from.length + cut.to.length < g.nodes) return links(g, cut, look);
    const order = clockwise(g);
    const runsOf = (side: readonly number[]) =>
      runs(new Set(side.map((node) => order.indexOf(node))), g.nodes);
    const [from, to] = [runsOf(cut.from), runsOf(cut.to)];
    const fromSide = from.length <= to.length;
    const lines = (fromSide ? from : to).map((run) => severed(g, run, cut, fromSide));
    if (look === 'clog' || g.dots) return lines;
    // Several lines would suggest more than two sides.
    const hasLines = lines.length === 1 || cut.one_way;
    return svg`<g>${region(g, cut.from)}${region(g, cut.to)}</g>${hasLines ? lines : drawBreaks(g, order, cut.from)}`;
  })}</g>`;
}

/** Draws a dashed line across the ring wherever two neighbours in `order` are on different sides. */
export function drawBreaks(
  g: Geometry,
  order: readonly number[],
  side: readonly number[],
): SVGTemplateResult {
  const [members, half] = [new Set(side), Math.max(12, g.disc * 1.15)];
  const lines = order.map((node, i) => {
    const next = order[(i + 1) % order.length] ?? node;
    if (members.has(node) === members.has(next)) return '';
    const turn = nodeTurn(g, node) + ((nodeTurn(g, next) - nodeTurn(g, node) + 1) % 1) / 2;
    return `M${pt(polar(turn, g.orbit - half))}L${pt(polar(turn, g.orbit + half / 2))}`;
  });
  return svg`<path class="cut-gap" d=${g.onCircle ? lines.join('') : ''} /><path class="cutl" d=${lines.join('')} />`;
}

/** The two sides of a line drawn across the dial. */
export function sides(g: Geometry, a: Point, b: Point): [number[], number[]] {
  const left: number[] = [];
  const right: number[] = [];
  for (let i = 0; i < g.nodes; i++) {
    const at = nodeAt(g, i);
    const cross = (b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x);
    (cross < 0 ? left : right).push(i);
  }
  return [left, right];
}

/** Returns how much of the line from `a` to `b` lies inside the ring. */
export function lengthInside(g: Geometry, a: Point, b: Point): number {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  // The distance from `a` to the middle of the chord, and half of that chord.
  const middle = (a.x * (a.x - b.x) + a.y * (a.y - b.y)) / length;
  const half = Math.sqrt(Math.max(0, g.out ** 2 + middle ** 2 - a.x ** 2 - a.y ** 2));
  return Math.max(0, Math.min(length, middle + half) - Math.max(0, middle - half));
}
