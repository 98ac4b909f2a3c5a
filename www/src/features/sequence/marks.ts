/** Positions the marks of messages. A mark on a third node's lifeline would seem to reach it. */

import type { Point } from '../../ui/ring/geometry';

/** The line of a message. */
export interface Line {
  x1: number;
  y1: number;
  x2: number;
  y2: number;
  /** The `x` of each lifeline other than the sender's and the receiver's. */
  others: readonly number[];
}

/** The least distance from a mark's centre to a third lifeline: less than half a lane. */
const CLEAR_PX = 18;
const APART_PX = 25;
const RESTS = [0.5, 0.36, 0.64, 0.24, 0.76];

/** Returns the nearest `x` at which a mark touches none of these lifelines. */
export function clearOfLanes(x: number, lanes: readonly number[]): number {
  const lane = lanes.find((one) => Math.abs(one - x) < CLEAR_PX);
  return lane === undefined ? x : lane + (x < lane ? -CLEAR_PX : CLEAR_PX);
}

/** Returns the position of a mark that has travelled the fraction `u` of its line. */
export function markAt({ x1, y1, x2, y2, others }: Line, u: number): Point {
  const x = clearOfLanes(x1 + (x2 - x1) * u, others);
  return { x, y: y1 + (y2 - y1) * (x1 === x2 ? u : (x - x1) / (x2 - x1)) };
}

/** Returns the fractions at which a mark may rest, best first: midway between two lifelines. */
function restsOn({ x1, x2, others }: Line): number[] {
  const crossings = others.map((x) => (x - x1) / (x2 - x1)).filter((u) => u > 0 && u < 1);
  const ends = [...crossings.sort((a, b) => a - b), 1];
  const gaps = ends.map((to, i) => ({ from: ends[i - 1] ?? 0, to }));
  gaps.sort((a, b) => Math.abs(a.from + a.to - 1) - Math.abs(b.from + b.to - 1));
  return RESTS.flatMap((part) => gaps.map(({ from, to }) => from + (to - from) * part));
}

/** Returns the fraction of each line at which its mark rests, clear of the other marks. */
export function restsOf(lines: readonly Line[]): number[] {
  const taken: Point[] = [];
  return lines.map((line) => {
    const isFree = (u: number): boolean => {
      const at = markAt(line, u);
      return taken.every((other) => Math.hypot(other.x - at.x, other.y - at.y) > APART_PX);
    };
    const rests = restsOn(line);
    const rest = rests.find(isFree) ?? rests[0] ?? 0.5;
    taken.push(markAt(line, rest));
    return rest;
  });
}
