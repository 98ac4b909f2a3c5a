/** Draws an envelope with a count beside each node that stores hints. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { HintGroup } from '../../engine/types';
import { CIRCLE_MAX } from '../../state/shop/scenario';
import { drawMark, type Mark } from '../marks';
import { type Label, placeBeside } from './beside';
import {
  type Geometry,
  isNarrow,
  nodeAt,
  nodeTurn,
  type Point,
  polar,
  pt,
  shifted,
} from './geometry';
import type { Size } from './placement';

export interface HintCount extends Point, Size {
  holder: number;
  count: number;
  /** Where room is short, there is only an envelope, and the key has the total. */
  hasFigure: boolean;
  /** The count, with any words: "2 for E", or among dots the holder's name, as in "M: 2". */
  text: string;
}

/** More envelopes with counts than these would hide the ring. */
const LABELS_MAX = 24;
/** No word in the shop is smaller than this, though a figure may be. */
const WORD_PX = 16;

function fontSize(g: Geometry): number {
  const { disc } = g;
  const size = Math.max(isNarrow(g) ? 11 : 13, Math.min(24, disc * 0.6));
  return size > WORD_PX - 2 ? Math.max(WORD_PX, size) : size;
}

export interface Surroundings {
  nameOf?(node: number): string;
  /** Whether an envelope also names the node that all its hints are for, if there is room. */
  namesTarget?: boolean;
  /** What the envelopes of a crowded ring keep clear of. Without it, they have no counts. */
  taken?: readonly Label[];
}

export function placeHints(
  g: Geometry,
  groups: readonly (Omit<HintGroup, 'target'> & Partial<HintGroup>)[],
  { nameOf, namesTarget, taken }: Surroundings = {},
): HintCount[] {
  const counts = new Map<number, number>();
  for (const { holder, count } of groups) counts.set(holder, (counts.get(holder) ?? 0) + count);
  const size = fontSize(g);
  const room = isNarrow(g) ? 0 : (2 * Math.PI * g.orbit) / g.nodes / size;
  const suffixOf = (holder: number) => {
    const [{ target } = {}, another] = groups.filter((it) => it.holder === holder);
    const name = target === undefined || another || !namesTarget ? '' : nameOf?.(target);
    return name && name.length <= 2 && room > 5.5 + name.length ? ` for ${name}` : '';
  };
  const sizeOf = (figure: string, words: string): Size => ({
    width: size * (2.1 + 0.64 * figure.length + 0.5 * words.length),
    height: size * 1.6,
  });
  const placed: HintCount[] = [];
  for (const [holder, count] of g.nodes > CIRCLE_MAX ? [] : counts) {
    const isIsolated = holder === g.isolated?.node;
    const isRoomy = room > 4.5 && !g.dots;
    const name = g.dots && nameOf ? `${nameOf(holder)}: ` : '';
    const wanted = taken && !isRoomy && !isIsolated && count > 0 && counts.size <= LABELS_MAX;
    const label = wanted && placeBeside(g, holder, sizeOf(`${count}`, name), [...taken, ...placed]);
    if (label) {
      placed.push({ ...label, holder, count, hasFigure: true, text: name + count });
      continue;
    }
    const hasFigure = isRoomy && !isIsolated;
    const suffix = hasFigure && size >= WORD_PX ? suffixOf(holder) : '';
    const envelope = Math.min(size * 1.3, g.dots ? g.disc * 2.6 : Infinity);
    const { width, height } = hasFigure
      ? sizeOf(`${count}`, suffix)
      : { width: envelope, height: envelope / 1.3 };
    const way = polar(nodeTurn(g, holder), 1);
    const inset = g.disc + 3 + (Math.abs(way.x) * width + Math.abs(way.y) * height) / 2;
    // An isolated node keeps its envelope on its own side of the wall.
    const corner = shifted(nodeAt(g, holder), { x: g.disc * 0.6, y: g.disc * 0.6 });
    const at = isIsolated ? corner : polar(nodeTurn(g, holder), g.orbit - inset);
    placed.push({ ...at, width, height, holder, count, hasFigure, text: count + suffix });
  }
  return placed;
}

/** Draws a mark with its count, around the origin. */
export function drawPlate(
  g: Geometry,
  mark: Mark,
  { width, height, hasFigure, text }: HintCount,
): SVGTemplateResult {
  const size = fontSize(g);
  if (!hasFigure) return drawMark(mark, undefined, width);
  return svg`<rect x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx=${size * 0.4} />
    ${drawMark(mark, { x: size * 0.9 - width / 2, y: 0 }, size)}
    <text translate="no" x=${size * 0.68} y=${size * 0.36} .style=${`font-size:${size}px`}>${text}</text>`;
}

/** Draws the pin that attaches an envelope to its holder. */
function drawPin(g: Geometry, hint: HintCount): SVGTemplateResult | typeof nothing {
  if (!hint.hasFigure) return nothing;
  const way = Math.sign(Math.hypot(hint.x, hint.y) - g.orbit);
  const from = polar(nodeTurn(g, hint.holder), g.orbit + way * g.disc * 0.8);
  return svg`<path class="hint-pin" d="M${pt(from)}L${pt(hint)}" />`;
}

/** All pins lie below all envelopes. */
export const drawHints = (g: Geometry, hints: readonly HintCount[]): SVGTemplateResult =>
  svg`${hints.map((hint) => drawPin(g, hint))}${hints.map(
    (
      hint,
    ) => svg`<g class="hints" aria-hidden="true" data-holder=${hint.holder} data-hints=${hint.count}
      transform="translate(${pt(hint)})">${drawPlate(g, 'hint', hint)}</g>`,
  )}`;
