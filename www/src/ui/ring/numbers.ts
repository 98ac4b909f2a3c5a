/** The positions of the tokens, on a ring with given numbers. */

import { type SVGTemplateResult, svg } from 'lit';
import { abbreviated, type Labels, labelOf } from '../../../shared/position-labels.ts';
import { positionAt, tokensOf } from '../../../shared/positions.ts';
import type { KeyView, Ring } from '../../engine/types';
import type { Stack } from './extras';
import { type Geometry, nodeAt, polar } from './geometry';
import { keyAt, walkTurns } from './key';
import { boxAround } from './placement';
import { type Box, overlap } from './words';

export interface TokenNumber extends Box {
  text: string;
}

const DIGIT_EM = 0.62;
const sizeOf = (g: Geometry): number => Math.max(12 * g.textScale, (g.onCircle ? 17 : 15) * g.k);

/** A ring with given tokens hides their numbers if it has an empty list of labels. */
export const hasNumbers = ({ hash_space }: Ring, labels?: Labels): boolean =>
  hash_space !== undefined && (!labels || Object.keys(labels).length > 0);

/** Omits a number that has no room. The number line has them all. */
export function tokenNumbers(
  g: Geometry,
  ring: Ring,
  view: KeyView | null,
  stacks: readonly Stack[],
  labels?: Labels,
): TokenNumber[] {
  const tokens = tokensOf(ring);
  if (!hasNumbers(ring, labels)) return [];
  const square = (side: number) => ({ width: side, height: side });
  const badges = view && !g.onCircle ? walkTurns(g, view) : [];
  const taken = [
    ...badges.map((turn) => boxAround(polar(turn, g.badge), square(19 * g.k))),
    ...(view ? [boxAround(keyAt(g, view.angle), square(18 * g.k))] : []),
    ...ring.nodes.map((_, node) => boxAround(nodeAt(g, node), square(1.4 * g.disc))),
  ];
  return tokens.flatMap(({ position, turn, index }) => {
    const text = abbreviated(labelOf(position, labels));
    const size = { width: text.length * DIGIT_EM * sizeOf(g), height: sizeOf(g) };
    const { x, y } = polar(turn, 1);
    const half = (Math.abs(x) * size.width + Math.abs(y) * size.height) / 2 + 5;
    const [outer, inner] = g.onCircle
      ? [g.orbit + g.disc + 4, g.orbit - g.disc - 4]
      : [g.out, g.out - g.band];
    const hasHintsOutside = g.onCircle && stacks.some(({ holder }) => holder === index);
    const box = (hasHintsOutside ? [inner - half] : [outer + half, inner - half])
      .map((radius) => boxAround(polar(turn, radius), size))
      .find((one) => isOnStage(g, one) && taken.every((other) => overlap(one, other) === 0));
    if (box) taken.push(box);
    return box ? { ...box, text } : [];
  });
}

const isOnStage = ({ width, height }: Geometry, { left, right, top, bottom }: Box): boolean =>
  Math.max(-left, right) <= width / 2 && Math.max(-top, bottom) <= height / 2;

export const drawNumbers = (g: Geometry, numbers: readonly TokenNumber[]): SVGTemplateResult[] =>
  numbers.map(
    ({ left, right, top, bottom, text }) => svg`<text class="position" aria-hidden="true"
      x=${(left + right) / 2} y=${(top + bottom) / 2} .style=${`font-size:${sizeOf(g)}px`}
      >${text}</text>`,
  );

/** Names a key, and on a ring with given numbers its position. */
export function keyText({ key, angle }: KeyView, ring: Ring | undefined, labels?: Labels): string {
  if (!ring?.hash_space) return key;
  const at = abbreviated(labelOf(positionAt(ring.hash_space, angle), labels));
  return at ? `${/^key-\d+$/.test(key) ? 'key' : key} at ${at}` : key;
}
