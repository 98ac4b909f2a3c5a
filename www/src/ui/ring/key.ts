/** A key at its hash, and its preference list: places, skipped positions, stand-ins. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { KeyView } from '../../engine/types';
import { diamond } from '../glyph-svg';
import {
  arc,
  cellOf,
  type Geometry,
  middleOf,
  nearestNode,
  ORIGIN,
  type Point,
  polar,
  pt,
  shifted,
} from './geometry';

export interface KeyDrawing {
  key: string;
  /** What people call it. */
  name: string;
  angle: number;
  /** How far what can be hit reaches. */
  hit: number;
  selected: boolean;
  stop: boolean;
}

/** Of two rings, it returns the key's place on the first. */
export function keyAt(g: Geometry, angle: number): Point {
  if (g.split) return shifted(keyAt(g.split.ring, angle), g.split.centres[0] ?? ORIGIN);
  if (g.onCircle) {
    const at = polar(angle, g.orbit);
    // A key that hashes next to a token moves inwards, so that it does not cover the node.
    const isCovering = nearestNode(g, at, g.disc + 10 * g.k) >= 0;
    return isCovering ? polar(angle, g.orbit - g.disc - 16 * g.k) : at;
  }
  // On a small ring it moves out onto the bezel, clear of the discs, but stays within the view.
  const clear = g.dots ? 0 : g.orbit + g.disc + 8;
  const limit = Math.min(g.width, g.height) / 2 - 13 * g.k;
  return polar(angle, Math.max(g.out - g.band - 15 * g.k, Math.min(clear, limit)));
}

export function drawKey(g: Geometry, key: KeyDrawing): SVGTemplateResult {
  const at = keyAt(g, key.angle);
  const scale = key.selected ? g.k : g.k * 0.62;
  const r = 15 * g.k;
  return svg`<g class="key ${key.selected ? '' : 'quietly'}" role="button"
      tabindex=${key.stop ? 0 : -1} aria-label="Key ${key.name.replace(/^key (?=at )/, '')}"
      aria-pressed=${key.selected} data-key=${key.key} transform="translate(${pt(at)})">
    <circle class="hit" r=${key.hit} />
    ${diamond(scale)}
    <circle class="focus1" r=${r} /><circle class="focus2" r=${r + 3} />
  </g>`;
}

/** How far round each stop of the walk has its number: growing, past one beyond twelve. */
export function walkTurns(g: Geometry, view: KeyView): number[] {
  // Where partitions are hairlines the numbers keep apart, each at or after its own.
  const apart = (21 * g.k) / (Math.PI * 2 * g.badge);
  let before = Number.NEGATIVE_INFINITY;
  return view.walk.map((stop) => {
    let turn = middleOf(cellOf(g, stop.partition));
    // The key's own cell may have its middle before the key; the others all come after it.
    const isOwn = stop.partition === view.partition;
    if (isOwn ? turn < view.angle - 0.5 : turn < view.angle) turn += 1;
    before = Math.max(turn, before + apart);
    return before;
  });
}

/** Numbers the preference list outside the band, clockwise from the key. */
export function drawWalk(g: Geometry, view: KeyView, n: number): SVGTemplateResult {
  const last = view.walk.at(-1);
  const type = Math.max(10, 12 * Math.min(1, g.k));
  const turns = walkTurns(g, view);
  const end = Math.max(turns.at(-1) ?? 0, view.angle + 0.005);
  return svg`<g aria-hidden="true">
    ${last ? svg`<path class="walk" d=${arc(view.angle + 0.004, end, g.badge)} />` : nothing}
    ${view.walk.map((stop, i) => {
      const at = polar(turns[i] ?? 0, g.badge);
      if (stop.skipped !== undefined || !stop.place) {
        return svg`<circle class="skipped" cx=${at.x.toFixed(1)} cy=${at.y.toFixed(1)}
          r=${6 * g.k} />`;
      }
      return svg`<g class="bd ${stop.place > n ? 'stand' : ''}" transform="translate(${pt(at)})">
        <circle r=${9.5 * g.k} />
        <text y=${4.2 * Math.min(1, g.k)} .style=${`font-size:${type}px`}>${stop.place}</text></g>`;
    })}
  </g>`;
}
