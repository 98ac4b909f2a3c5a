/** Draws what moves during a recovery: envelopes, repaired carts and ranges, and what a node gains. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { RecoveryWork } from '../../engine/types';
import type { Flight, Gain, RecoveryScene } from '../../state/shop/recovery';
import { drawBadge, drawMark, type Mark } from '../marks';
import { tintOf } from '../tint';
import { drawArrow } from './activity';
import { arc, type Curve, type Geometry, nodeAt, type Point, pt, split } from './geometry';
import { drawPlate, type HintCount } from './hint-counts';
import { outlineOf } from './nodes';
import { covers, type Obstacles, route } from './routes';
import { isOverSocket } from './sockets';

const LOOKS: Record<RecoveryWork, { mark: Mark; arrow: string }> = {
  handoff: { mark: 'hint', arrow: 'hinted' },
  repair: { mark: 'whole', arrow: 'transfer' },
  transfer: { mark: 'range', arrow: 'transfer' },
};

/** With more links in use at once, their arrows would hide the ring. */
const ARROWS_MAX = 16;

export const hasArrows = (flights: readonly Flight[]): boolean =>
  new Set(flights.map(({ work, from, to }) => `${work} ${from} ${to}`)).size <= ARROWS_MAX;

const cargoSize = (g: Geometry): number => Math.max(13, Math.min(30, g.orbit / 9.5, g.disc * 1.3));

export interface Routed {
  curve: Curve;
  flight: Flight;
}

const positionOf = ({ curve, flight: { from_ms, to_ms } }: Routed, now: number): Point =>
  split(curve, Math.max(0, Math.min(1, (now - from_ms) / (to_ms - from_ms)))).at;

/**
 * Merges the flights on one route into the one that arrives first. So it does with those from other
 * senders that come within `gap` of it, on their way to the same node.
 */
export function merged(all: readonly Routed[], now: number, gap: number): Routed[] {
  const leaders: Routed[] = [];
  for (const one of all.toSorted((a, b) => a.flight.to_ms - b.flight.to_ms)) {
    const { work, from, to, count } = one.flight;
    const at = positionOf(one, now);
    const leader = leaders.find((other) => {
      const { x, y } = positionOf(other, now);
      const isNear = other.flight.from === from || Math.hypot(x - at.x, y - at.y) < gap;
      return other.flight.work === work && other.flight.to === to && isNear;
    });
    if (leader) leader.flight = { ...leader.flight, count: leader.flight.count + count };
    else leaders.push({ ...one });
  }
  return leaders;
}

/** Where no route avoids the large number, a flight passes behind it. */
function placeOf(routed: Routed, now: number, centre: Obstacles['centre']): string {
  const at = positionOf(routed, now);
  return `translate(${pt(at)})${covers(centre, at) ? ' scale(0)' : ''}`;
}

function drawCargo(g: Geometry, { work, count }: Flight): SVGTemplateResult {
  const size = cargoSize(g);
  const draw = work === 'handoff' ? drawMark : drawBadge;
  return svg`${draw(LOOKS[work].mark, { x: 0, y: 0 }, size)}${
    count > 1
      ? svg`<text translate="no" y=${-size * 0.55} .style=${`font-size:${Math.max(11, size * 0.75)}px`}>${count}</text>`
      : nothing
  }`;
}

/** The page renders a few times a second, and `move` takes the flights on between renderings. */
export class Flights {
  #drawn: (Routed & Pick<Obstacles, 'centre'>)[] = [];
  /** A link keeps its curve while it is in use, although the envelopes around it come and go. */
  #curves = new Map<string, Curve>();
  #g: Geometry | undefined;

  /** Call it before each rendering. */
  begin(scene?: RecoveryScene): void {
    this.#drawn = [];
    if (!scene?.flights.length) this.#curves.clear();
  }

  /** Without `now`, only the arrows are drawn. */
  draw(
    g: Geometry,
    flights: readonly Flight[],
    obstacles: Obstacles,
    now?: number,
  ): SVGTemplateResult {
    if (g !== this.#g) this.#curves.clear();
    this.#g = g;
    // An envelope has its count above it.
    const size = cargoSize(g);
    const { x, y, width, height } = obstacles.centre;
    const centre = { x, y: y + size * 0.3, width: width * 1.2 + size, height: height + size * 1.6 };
    const routed = flights.map((flight) => ({
      flight,
      curve: this.#curveOf(g, flight, { ...obstacles, centre }),
    }));
    const arrows = new Map(routed.map(({ curve, flight }) => [curve, flight]));
    const cargo = (now === undefined ? [] : merged(routed, now, size * 1.8)).map((one) => {
      const { flight } = one;
      this.#drawn.push({ ...one, centre });
      return svg`<g class="flight" data-work=${flight.work} data-records=${flight.count}
        transform=${placeOf(one, now ?? 0, centre)}>${guard([g, flight.work, flight.count], () => drawCargo(g, flight))}</g>`;
    });
    const drawn = (hasArrows(flights) ? [...arrows] : []).map(([curve, { work, from, to }]) =>
      drawArrow(curve, LOOKS[work].arrow, g.k, isOverSocket(g, from, to)),
    );
    return svg`<g class="flights" aria-hidden="true">${drawn}${cargo}</g>`;
  }

  move(root: Element, now: number): void {
    if (this.#drawn.length === 0) return;
    const elements = root.querySelectorAll('.flight');
    for (const [i, one] of this.#drawn.entries())
      elements[i]?.setAttribute('transform', placeOf(one, now, one.centre));
  }

  #curveOf(g: Geometry, { work, from, to }: Flight, obstacles: Obstacles): Curve {
    const link = `${work} ${from} ${to}`;
    // It starts at the node, whose envelope disappears with its last hint.
    const hints = obstacles.hints.filter(({ holder }) => holder !== from);
    const curve = this.#curves.get(link) ?? route(g, { ...obstacles, hints }, from, { node: to });
    this.#curves.set(link, curve);
    return curve;
  }
}

/** Draws the ranges that change hands, on the ring itself. */
export function drawRanges(g: Geometry, ranges: RecoveryScene['ranges']): SVGTemplateResult {
  const arcs = ranges.map(([from, to]) => arc(from, to, g.out - g.band / 2));
  return svg`<path class="moved-ranges" stroke-width=${g.band} d=${[...new Set(arcs)].join('')} />`;
}

/** Draws a node as a vessel that its colour fills from below. */
function drawLevel(g: Geometry, node: number, share: number, name: string): SVGTemplateResult {
  const r = g.disc;
  const outline = outlineOf(g, node);
  // A saved picture keeps a clip that is an element, but not one that is a style.
  const clip = `level-${share.toFixed(3)}`;
  const size = Math.max(11, r * Math.min(0.76, 1.8 / name.length));
  return svg`<g class="level ${share > 0.5 ? 'is-high' : ''} ${tintOf(node, g.tints)}" transform="translate(${pt(nodeAt(g, node))})">
    <clipPath id=${clip} clipPathUnits="objectBoundingBox"><rect y=${1 - share} width="1" height="1" /></clipPath>
    <path class="vessel" d=${outline} /><path d=${outline} clip-path="url(#${clip})" />
    <text translate="no" y=${size * 0.35} .style=${`font-size:${size}px`}>${name}</text></g>`;
}

export function drawGain(
  g: Geometry,
  { kind, node, share }: Gain,
  name: string,
  plate?: HintCount,
): SVGTemplateResult {
  return svg`<g aria-hidden="true">${share === undefined || g.dots ? nothing : drawLevel(g, node, share, name)}
    ${plate ? svg`<g class="gain" transform="translate(${pt(plate)})">${drawPlate(g, kind, plate)}</g>` : nothing}</g>`;
}
