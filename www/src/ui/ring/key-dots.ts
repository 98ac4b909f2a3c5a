/** The one drawing of many keys around a ring: a dot for each, at its true angle. */

import { type SVGTemplateResult, svg } from 'lit';
import { drawMarks } from '../marks';
import { STATE_MARKS } from '../shop/key-states';
import { type Point, polar } from './geometry';

export interface Dot {
  at: Point;
  mark: (typeof STATE_MARKS)[number];
  /** The class of a tint. Only a fully replicated key shows it. */
  tint?: string;
}

/**
 * Puts each dot at the first of the `radii` that is free, and `spacing` away from the other dots.
 * If there is none, dots overlap each other.
 */
export function placeDots(
  angles: readonly number[],
  radii: readonly number[],
  spacing: number,
  isFree: (at: Point) => boolean = () => true,
): Point[] {
  const reach = spacing / (2 * Math.PI * Math.min(...radii));
  const clockwise = angles.map((angle, index) => ({ angle, index }));
  clockwise.sort((one, other) => one.angle - other.angle);
  const places: Point[] = [];
  let near: { angle: number; at: Point }[] = [];
  for (const { angle, index } of clockwise) {
    // The first dots are neighbours of the last.
    near = near.filter((other) => other.angle < reach || angle - other.angle < reach);
    const isApart = (at: Point): boolean =>
      near.every((other) => Math.hypot(other.at.x - at.x, other.at.y - at.y) >= spacing);
    const firstThat = (fits: (at: Point) => boolean) =>
      radii.find((radius) => fits(polar(angle, radius)));
    const radius = firstThat((at) => isApart(at) && isFree(at)) ?? firstThat(isFree) ?? radii[0];
    places[index] = polar(angle, radius ?? 0);
    near.push({ angle, at: places[index] });
  }
  return places;
}

/** `size` is half the width of a mark. */
export function drawDots(dots: readonly Dot[], size: number): SVGTemplateResult[] {
  const draw = (mark: Dot['mark'], some: readonly Dot[]): SVGTemplateResult =>
    drawMarks(
      mark,
      some.map(({ at }) => at),
      2.9 * size,
    );
  const tinted = dots.filter(({ mark, tint }) => mark === 'whole' && tint);
  const plain = dots.filter(({ mark, tint }) => mark !== 'whole' || !tint);
  const tints = [...new Set(tinted.map(({ tint }) => tint))];
  const ofTint = (tint?: string): Dot[] => tinted.filter((dot) => dot.tint === tint);
  const ofMark = (mark: Dot['mark']): Dot[] => plain.filter((dot) => dot.mark === mark);
  return [
    ...STATE_MARKS.map((mark) => draw(mark, ofMark(mark))),
    ...tints.map((tint) => svg`<g class="key-dots ${tint}">${draw('whole', ofTint(tint))}</g>`),
  ];
}
