/** Draws a partition as the same ring twice: seen from each side, with a wall between them. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { Cut } from '../../engine/types';
import { animationMode } from '../../state/guide/animations';
import { MERGE_MS } from '../../state/shop/recovery';
import { sidesOf } from '../node-groups';
import { onEachRing } from './activity';
import { type Geometry, nodeAt, type Point, type Split } from './geometry';
import type { Size } from './placement';

type Sides = Split['sides'];

/** Returns the two sides of a partition, the larger first, or nothing if it has another shape. */
export function twoSides(cuts: readonly Cut[], members: readonly number[]): Sides | undefined {
  const sides = sidesOf(cuts, members);
  return sides.length === 2 ? sides.sort((one, other) => other.length - one.length) : undefined;
}

/** Like `twoSides`, but only if no line can separate them. `order` has the members clockwise. */
export function interleavedSides(
  cuts: readonly Cut[],
  order: readonly number[],
): Sides | undefined {
  const sides = twoSides(cuts, order);
  const first = new Set(sides?.[0]);
  const borders = order.filter((node, i) => first.has(node) !== first.has(order.at(i - 1) ?? node));
  return borders.length > 2 ? sides : undefined;
}

/** Adds the removed nodes among `all` to their sides, where they run until they have handed over. */
export function withRemoved(sides: Sides, cuts: readonly Cut[], all: readonly number[]): Sides {
  const members = new Set(sides.flat());
  const isBeside = (node: number, member = -1) =>
    cuts.every(({ from }) => from.includes(node) === from.includes(member));
  const removed = all.filter((node) => !members.has(node));
  return sides.map((side) => [...side, ...removed.filter((node) => isBeside(node, side[0]))]);
}

export interface Halves extends Size {
  isStacked: boolean;
  centres: Point[];
}

/** A stage of this width has room for two rings with their counts inside. */
const ROOMY_PX = 540;

/** Returns the size and the centres of the two halves of a stage. */
export function halvesOf({ width, height, phone }: Size & { phone: boolean }): Halves {
  const isStacked = width < (phone || width < ROOMY_PX ? 2 : 0.75) * height;
  const centres = [-1, 1].map((sign) =>
    isStacked ? { x: 0, y: (sign * height) / 4 } : { x: (sign * width) / 4, y: 0 },
  );
  const size = isStacked ? { width, height: height / 2 } : { width: width / 2, height };
  return { ...size, isStacked, centres };
}

const LENGTHS = ['s', 'k', 'out', 'band', 'badge', 'orbit', 'disc', 'rowApart'] as const;

/** Returns the geometry on the way from the `whole` ring to two of the size of `part`. */
export function splitGeometry(
  whole: Geometry,
  part: Geometry,
  { apart, centres, ...split }: Omit<Split, 'ring'>,
): Geometry {
  const eased = apart * apart * (3 - 2 * apart);
  const ring = { ...whole, dots: part.dots };
  for (const length of LENGTHS) ring[length] += (part[length] - whole[length]) * eased;
  const moved = centres.map(({ x, y }) => ({ x: x * eased, y: y * eased }));
  return { ...ring, split: { ...split, apart, centres: moved, ring } };
}

export const isMotionWanted = (): boolean =>
  globalThis.matchMedia?.('(prefers-reduced-motion: no-preference)').matches ?? false;

/** Moves the rings apart when a partition begins, and together when it ends. */
export class Separation {
  /** The latest sides, which outlast their partition while the rings move together. */
  #sides: Sides = [];
  /** Undefined before the first picture, which has nothing to move from. */
  #apart: number | undefined;
  #target = 0;
  #isMoving = false;

  constructor(private readonly changed: () => void) {}

  follow(sides: Sides | undefined): Pick<Split, 'sides' | 'apart'> | undefined {
    [this.#sides, this.#target] = [sides ?? this.#sides, sides ? 1 : 0];
    this.#apart ??= this.#target;
    if (this.#apart !== this.#target && !this.#isMoving) {
      if (animationMode() === 'play' && isMotionWanted()) this.#move(performance.now());
      else this.#apart = this.#target;
    }
    return sides || this.#apart > 0 ? { sides: this.#sides, apart: this.#apart } : undefined;
  }

  /** Makes the next picture a first one, because it does not continue the last. */
  reset(): void {
    this.#apart = undefined;
  }

  #move(since: number): void {
    this.#isMoving = true;
    requestAnimationFrame(() => {
      this.#isMoving = false;
      if (this.#apart === undefined) return;
      const now = performance.now();
      const step = ((this.#target ? 1 : -1) * (now - since)) / MERGE_MS;
      this.#apart = Math.max(0, Math.min(1, this.#apart + step));
      if (this.#apart !== this.#target) this.#move(now);
      this.changed();
    });
  }
}

/** A smaller disc has no room for the letter of a node that is on the other side. */
const LETTER_FROM_PX = 9;

function drawAbsent(g: Geometry, node: number, name: string): SVGTemplateResult {
  const { x, y } = nodeAt(g, node);
  const size = Math.max(11, g.disc * 0.8);
  const hasLetter = g.disc >= LETTER_FROM_PX * Math.sqrt(name.length);
  return svg`<circle cx=${x} cy=${y} r=${g.disc * (hasLetter ? 0.75 : 0.55)} />${
    hasLetter
      ? svg`<text translate="no" x=${x} y=${y + size * 0.35} .style=${`font-size:${size}px`}>${name}</text>`
      : nothing
  }`;
}

/** Draws the wall and, on each ring, the places of the named nodes that are on the other side. */
export function drawSplit(g: Geometry, nameOf: (node: number) => string): unknown {
  if (!g.split) return nothing;
  const { sides, unshown, apart, isStacked } = g.split;
  const half = (isStacked ? g.width : g.height) / 2 - 10;
  const absent = onEachRing(g, (ring, isHere) =>
    (unshown ?? sides.flat()).map((node) =>
      isHere(node) || !nameOf(node) ? nothing : drawAbsent(ring, node, nameOf(node)),
    ),
  );
  const wall = svg`<path class="cutl dividing" d=${isStacked ? `M${-half} 0H${half}` : `M0 ${-half}V${half}`} />`;
  return svg`<g class="other-side" aria-hidden="true" opacity=${apart ** 2}
    >${unshown ? nothing : wall}${absent}</g>`;
}
