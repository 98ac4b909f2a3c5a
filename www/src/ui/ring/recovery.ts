/** Draws what moves during a recovery: envelopes, repaired carts and ranges, and what a node gains. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { RecoveryWork } from '../../engine/types';
import type { Flight, Gain, RecoveryScene } from '../../state/recovery';
import { drawBadge, drawMark, type Mark } from '../marks';
import { tintOf } from '../tint';
import { drawArrow } from './activity';
import { arc, type Curve, type Geometry, nodeAt, nodeTurn, polar, pt, split } from './geometry';
import { drawPlate, type HintCount } from './hint-counts';
import { type Obstacles, route } from './routes';

const LOOKS: Record<RecoveryWork, { mark: Mark; arrow: string }> = {
  handoff: { mark: 'hint', arrow: 'hinted' },
  repair: { mark: 'whole', arrow: 'transfer' },
  transfer: { mark: 'range', arrow: 'transfer' },
};

/** With more links in use at once, their arrows would hide the ring. */
const ARROWS_MAX = 16;

/** An envelope whose receiver is unknown only leaves its holder. */
function departure(g: Geometry, node: number): Curve {
  const at = (share: number) => polar(nodeTurn(g, node), g.orbit * share);
  return { a: at(0.68), c: at(0.6), b: at(0.52) };
}

const placeOn = (curve: Curve, { from_ms, to_ms }: Flight, now: number): string =>
  `translate(${pt(split(curve, Math.max(0, Math.min(1, (now - from_ms) / (to_ms - from_ms)))).at)})`;

function drawCargo(g: Geometry, { work, count }: Flight): SVGTemplateResult {
  const size = Math.max(13, Math.min(30, g.orbit / 9.5, g.disc * 1.3));
  const draw = work === 'handoff' ? drawMark : drawBadge;
  return svg`${draw(LOOKS[work].mark, { x: 0, y: 0 }, size)}${
    count > 1
      ? svg`<text translate="no" y=${-size * 0.55} .style=${`font-size:${Math.max(11, size * 0.75)}px`}>${count}</text>`
      : nothing
  }`;
}

/** The page renders a few times a second, and `move` takes the flights on between renderings. */
export class Flights {
  #drawn: [Curve, Flight][] = [];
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
    const arrows = new Map<Curve, string>();
    const cargo = flights.map((flight) => {
      const curve = this.#curveOf(g, flight, obstacles);
      if (flight.to !== undefined) arrows.set(curve, LOOKS[flight.work].arrow);
      if (now === undefined) return nothing;
      this.#drawn.push([curve, flight]);
      return svg`<g class="flight" data-work=${flight.work} data-records=${flight.count}
        transform=${placeOn(curve, flight, now)}>${guard([g, flight.work, flight.count], () => drawCargo(g, flight))}</g>`;
    });
    const drawn = [...(arrows.size > ARROWS_MAX ? [] : arrows)];
    return svg`<g class="flights" aria-hidden="true">${drawn.map(([curve, look]) => drawArrow(curve, look, g.k))}${cargo}</g>`;
  }

  move(root: Element, now: number): void {
    if (this.#drawn.length === 0) return;
    const elements = root.querySelectorAll('.flight');
    for (const [i, [curve, flight]] of this.#drawn.entries())
      elements[i]?.setAttribute('transform', placeOn(curve, flight, now));
  }

  #curveOf(g: Geometry, { work, from, to }: Flight, obstacles: Obstacles): Curve {
    if (to === undefined) return departure(g, from);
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
  const y = r * (1 - 2 * Math.min(0.999, share));
  const x = Math.sqrt(r * r - y * y);
  const size = Math.max(11, r * Math.min(0.76, 1.8 / name.length));
  return svg`<g class="level ${share > 0.5 ? 'is-high' : ''} ${tintOf(node, g.tints)}" transform="translate(${pt(nodeAt(g, node))})">
    <circle r=${r} /><path d="M${-x} ${y}A${r} ${r} 0 ${Number(y < 0)} 0 ${x} ${y}Z" />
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
