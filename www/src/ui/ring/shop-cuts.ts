/** Draws the partitions that the shop shows on one ring. */

import { type SVGTemplateResult, svg } from 'lit';
import type { Cut } from '../../engine/types';
import { drawBreaks, drawCuts, runs } from './cuts';
import { clockwise, type Geometry, nodeAt, nodeTurn, polar, pt, turnAt } from './geometry';

/** Moves a node out of the circle or, where the band leaves no room for that, into it. */
export function withIsolated(g: Geometry, node: number): Geometry {
  const { x, y } = polar(nodeTurn(g, node), 2);
  const room = Math.min(g.width / Math.abs(x), g.height / Math.abs(y)) - g.orbit - g.disc - 8;
  const step = g.onCircle ? Math.max(0, Math.min(room, g.disc + g.band + 12)) : -2 * g.disc - 12;
  return { ...g, isolated: { node, step } };
}

function drawEnclosure(g: Geometry, node: number): SVGTemplateResult {
  const { x, y } = nodeAt(g, node);
  return svg`<g class="cut" aria-hidden="true"><circle class="cutl" cx=${x} cy=${y} r=${g.disc + 8} /></g>`;
}

/** Draws one line between two sides, or breaks the ring around a scattered one, such as a data centre. */
export function drawShopCuts(g: Geometry, cuts: readonly Cut[]): unknown[] {
  if (g.isolated) return [drawEnclosure(g, g.isolated.node)];
  const order = cuts.length > 0 ? clockwise(g) : [];
  const wall = ([first, last]: [number, number]) => {
    const [p, q] = [first - 0.5, last + 0.5].map((place) =>
      pt(polar(turnAt(g, place), g.out + g.disc / 2)),
    );
    return svg`<path class="cutl" d="M${p}Q0 0 ${q}" />`;
  };
  return cuts.map((cut) => {
    const side = cut.from.length <= cut.to.length ? cut.from : cut.to;
    const parts = runs(new Set(side.map((node) => order.indexOf(node))), g.nodes);
    const [isScattered, isPartial] = [parts.length > 1, cut.from.length + cut.to.length < g.nodes];
    if (cut.one_way || isPartial) return drawCuts(g, [cut]);
    return svg`<g class="cut" aria-hidden="true">${isScattered ? drawBreaks(g, order, side) : parts.map(wall)}</g>`;
  });
}
