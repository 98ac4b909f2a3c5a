/** Draws every key at its true angle, with its state as a shape and a colour. */

import { type SVGTemplateResult, svg } from 'lit';
import type { HealthReport, KeyCounts, KeyMark } from '../../engine/types';
import { drawMarks } from '../marks';
import { KEY_STATES, MARK_OF_STATE, STATE_MARKS } from '../shop/key-states';
import { type Geometry, nodeAt, type Point, polar } from './geometry';

/** Half the width of a mark. */
const sizeOf = (g: Geometry): number => Math.max(3.2, Math.min(8, g.s / 48));

/** Returns one mark for each key or, if the report has ranges, for the worst state in each. */
export function marksOf({ keys, ranges }: HealthReport): KeyMark[] {
  const markOf = (counts: KeyCounts, i: number) => {
    const state = KEY_STATES.findLast((one) => counts[one] > 0);
    return state ? { key: '', angle: (i + 0.5) / ranges.length, state } : [];
  };
  return ranges.length ? ranges.flatMap(markOf) : keys;
}

/**
 * Returns the place of each angle's mark. Marks that would touch each other or a node move along
 * their radius: outwards from a circle of nodes, and inwards from a band.
 */
export function layOut(g: Geometry, angles: readonly number[]): Point[] {
  const size = sizeOf(g);
  const outside = g.onCircle || g.dots;
  const first = outside ? g.out + size + 3 : g.out - g.band - size - (g.plain ? 4 : 26 * g.k);
  const discs = g.onCircle ? Array.from({ length: g.nodes }, (_, i) => nodeAt(g, i)) : [];
  const isInside = (at: Point) =>
    Math.abs(at.x) <= g.width / 2 - size && Math.abs(at.y) <= g.height / 2 - size;
  const fits = (radius: number, at: Point) =>
    outside ? isInside(at) : radius > g.orbit + g.disc + size;
  const touches = (at: Point, others: readonly Point[], distance: number) =>
    others.some(({ x, y }) => Math.hypot(x - at.x, y - at.y) < distance);
  const placed: Point[] = [];
  for (const angle of angles) {
    let at = polar(angle, first);
    for (let radius = first; ;) {
      if (!touches(at, discs, g.disc + size + 6) && !touches(at, placed, 2.1 * size)) break;
      radius += (outside ? size : -size) / 2;
      if (!fits(radius, polar(angle, radius))) break;
      at = polar(angle, radius);
    }
    placed.push(at);
  }
  return placed;
}

export class Marks {
  #marks: readonly KeyMark[] = [];
  #places: Point[] = [];
  #laidOutFor: { g: Geometry | null; angles: string } = { g: null, angles: '' };

  /** The key and the Tables view tell a screen reader the same. */
  draw(
    g: Geometry,
    report: HealthReport,
    isDimmed: boolean,
    circled: readonly string[] = [],
  ): SVGTemplateResult {
    const marks = marksOf(report);
    const angles = marks.map(({ angle }) => angle);
    if (this.#laidOutFor.g !== g || this.#laidOutFor.angles !== angles.join()) {
      this.#laidOutFor = { g, angles: angles.join() };
      this.#places = layOut(g, angles);
    }
    this.#marks = marks;
    const shapes = marks.map(({ state }) => MARK_OF_STATE[state]);
    const circles = this.#places.filter((_, i) => circled.includes(marks[i]?.key ?? ''));
    return svg`<g class="marks ${isDimmed ? 'dimmed' : ''}" aria-hidden="true"
      >${STATE_MARKS.map((mark) => {
        const places = this.#places.filter((_, i) => shapes[i] === mark);
        return drawMarks(mark, places, 2.9 * sizeOf(g));
      })}${circles.length > 0 ? drawMarks('selected', circles, 2.5 * sizeOf(g)) : ''}</g>`;
  }

  /** Returns the key whose mark is nearest to a point, or '' if none is within reach. */
  keyAt(point: Point, reach: number): string {
    const distances = this.#places.map(({ x, y }) => Math.hypot(x - point.x, y - point.y));
    const least = Math.min(reach, ...distances);
    return this.#marks[distances.indexOf(least)]?.key ?? '';
  }
}
