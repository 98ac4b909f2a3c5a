/** Draws every key at its true angle, with its state as a shape and a colour. */

import { type SVGTemplateResult, svg } from 'lit';
import type { HealthReport, KeyCounts, KeyMark } from '../../engine/types';
import { drawMarks } from '../marks';
import { KEY_STATES, MARK_OF_STATE } from '../shop/key-states';
import { type Geometry, nodeAt, type Point } from './geometry';
import { type Dot, drawDots, placeDots } from './key-dots';
import type { Box } from './words';

/** Among more keys than this, the marks shrink. */
const ROOMY_KEYS_MAX = 300;
/** How far the marks may stand from the ring, as a share of its radius. */
const DEPTH = 0.45;

/** Half the width of a mark. */
function sizeOf(g: Geometry, keys: number): number {
  const shrinking = Math.max(0.55, Math.min(1, Math.sqrt(ROOMY_KEYS_MAX / keys)));
  return Math.max(3.2, Math.min(8, g.s / 48)) * shrinking;
}

/** Returns one mark for each key or, if the report has ranges, for the worst state in each. */
export function marksOf({ keys, ranges }: HealthReport): KeyMark[] {
  const markOf = (counts: KeyCounts, i: number) => {
    const state = KEY_STATES.findLast((one) => counts[one] > 0);
    return state ? { key: '', angle: (i + 0.5) / ranges.length, state } : [];
  };
  return ranges.length ? ranges.flatMap(markOf) : keys;
}

/**
 * Returns the place of each angle's mark. Marks that would touch each other, a node or one of the
 * `cards` move along their radius: outwards from a circle of nodes, and inwards from a band. Among
 * cards, they go outwards first, and then inwards.
 */
export function layOut(g: Geometry, angles: readonly number[], cards?: readonly Box[]): Point[] {
  const size = sizeOf(g, angles.length);
  const radiiFrom = (first: number, step: number): number[] =>
    Array.from({ length: (DEPTH * g.out) / Math.abs(step) }, (_, i) => first + i * step);
  const outer = radiiFrom(g.out + size + 3, size / 2);
  const inner = radiiFrom(g.out - g.band - size - (g.plain ? 4 : 26 * g.k), -size / 2);
  const inBand = inner.filter((radius, i) => i === 0 || radius > g.orbit + g.disc + size);
  const usual = g.onCircle || g.dots ? outer : inBand;
  const discs = Array.from({ length: g.onCircle || cards ? g.nodes : 0 }, (_, i) => nodeAt(g, i));
  const isUnder = ({ x, y }: Point, { left, right, top, bottom }: Box): boolean =>
    x > left - size && x < right + size && y > top - size && y < bottom + size;
  const isFree = (at: Point): boolean =>
    Math.abs(at.x) <= g.width / 2 - size &&
    Math.abs(at.y) <= g.height / 2 - size &&
    !discs.some(({ x, y }) => Math.hypot(x - at.x, y - at.y) < g.disc + size + 6) &&
    !cards?.some((card) => isUnder(at, card));
  return placeDots(angles, cards ? [...outer, ...inner] : usual, 2.1 * size, isFree);
}

export interface MarksOptions {
  isDimmed?: boolean;
  /** The keys that have a circle around their marks. */
  circled?: readonly string[];
  /** What the marks give way to. */
  cards?: readonly Box[];
  /** Returns the class of the tint that a fully replicated key has at an angle. */
  tintAt?(angle: number): string;
}

export class Marks {
  #marks: readonly KeyMark[] = [];
  #places: Point[] = [];
  #laidOutFor: { g: Geometry | null; rest: string } = { g: null, rest: '' };

  /** The key and the Tables view tell a screen reader the same. */
  draw(g: Geometry, report: HealthReport, options: MarksOptions): SVGTemplateResult {
    const { isDimmed, circled = [], cards, tintAt } = options;
    const marks = marksOf(report);
    const angles = marks.map(({ angle }) => angle);
    const rest = `${angles.length} ${angles.reduce((sum, one) => sum + one, 0)} ${JSON.stringify(cards)}`;
    if (this.#laidOutFor.g !== g || this.#laidOutFor.rest !== rest) {
      this.#laidOutFor = { g, rest };
      this.#places = layOut(g, angles, cards);
    }
    this.#marks = marks;
    const size = sizeOf(g, marks.length);
    const dots = marks.map(
      ({ state, angle }, i): Dot => ({
        at: this.#places[i] as Point,
        mark: MARK_OF_STATE[state],
        tint: tintAt?.(angle),
      }),
    );
    const circles = this.#places.filter((_, i) => circled.includes(marks[i]?.key ?? ''));
    return svg`<g class="marks ${isDimmed ? 'dimmed' : ''}" aria-hidden="true"
      >${drawDots(dots, size)}${circles.length > 0 ? drawMarks('selected', circles, 2.5 * size) : ''}</g>`;
  }

  /** Returns the key whose mark is nearest to a point, or '' if none is within reach. */
  keyAt(point: Point, reach: number): string {
    const distances = this.#places.map(({ x, y }) => Math.hypot(x - point.x, y - point.y));
    const least = Math.min(reach, ...distances);
    return this.#marks[distances.indexOf(least)]?.key ?? '';
  }
}
