/** Draws the shop's requests: a tick for an ordinary one, and the arrows of one that is followed. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { SampledRequest } from '../../engine/types';
import { drawBadge } from '../marks';
import { markOfOutcome } from '../shop/outcome-marks';
import { drawArrow } from './activity';
import { type Curve, type Geometry, nodeAt, nodeTurn, polar, pt } from './geometry';
import { outlineOf } from './nodes';
import { type Obstacles, route } from './routes';
import { isOverSocket } from './sockets';

/** A dash and its gap. */
const DASH_PX = 14;
/** The pattern that fills that length. */
const DASHES = { request: '', hinted: '9 5 ', blocked: '3 4 3 4 ' };

export interface Leg {
  to: number;
  look: 'request' | 'hinted' | 'blocked';
}

/** Returns the messages from a request's coordinator to other nodes. */
export function legsOf(request: SampledRequest): Leg[] {
  const { node, outcome, is_read, replicas, fallbacks, unreached } = request;
  const legs = (targets: readonly number[], look: Leg['look']) =>
    targets.filter((to) => to !== node).map((to) => ({ to, look }));
  return [
    ...legs(replicas, 'request'),
    ...legs(fallbacks, is_read ? 'request' : 'hinted'),
    ...legs(outcome === 'failed' ? unreached : [], 'blocked'),
  ];
}

/** Draws a request's outcome at its coordinator: on the inner side, and clear of an envelope. */
export function drawOutcome(g: Geometry, { node, outcome }: SampledRequest): SVGTemplateResult {
  const size = Math.max(12, g.disc * 0.72);
  const [at, way] = [
    nodeAt(g, node),
    polar(nodeTurn(g, node) + (g.onCircle ? 0.69 : 0.5), g.disc + size * 0.2),
  ];
  return svg`<g class="request-outcome">${drawBadge(markOfOutcome(outcome), { x: at.x + way.x, y: at.y + way.y }, size)}</g>`;
}

/** Returns the style by which an arrow grows: its dashes, and then a gap as long as the arrow. */
function growth({ a, c, b }: Curve, look: Leg['look']): string {
  const dashes = Math.ceil(
    (Math.hypot(c.x - a.x, c.y - a.y) + Math.hypot(b.x - c.x, b.y - c.y)) / DASH_PX,
  );
  const length = dashes * DASH_PX;
  const pattern = DASHES[look] ? `${DASHES[look].repeat(dashes)}0` : length;
  return `--length:${length}px;--dashes:${pattern} ${length}`;
}

export function drawFollowed(
  g: Geometry,
  request: SampledRequest,
  obstacles: Obstacles,
): SVGTemplateResult {
  const arrows = legsOf(request).map(({ to, look }) => {
    const curve = route(g, obstacles, request.node, { node: to, isHint: look === 'hinted' });
    const arrow = drawArrow(curve, look, g.k * 1.1, isOverSocket(g, request.node, to));
    // Among dots, an arrow's tip alone would not single its node out.
    const outline = svg`<g class="arrow ${look}"><path class="takes-part"
      transform="translate(${pt(nodeAt(g, to))})" d=${outlineOf(g, to, 3)} /></g>`;
    return svg`<g data-to=${to} .style=${growth(curve, look)}>${arrow}${g.dots ? outline : nothing}</g>`;
  });
  return svg`<g class="followed" aria-hidden="true">${arrows}${drawOutcome(g, request)}</g>`;
}
