/** Draws an envelope with a count on the inner side of each node that stores hints. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { HintGroup } from '../../engine/types';
import { drawMark, type Mark } from '../marks';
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
  /** Follows the count, as in "2 for E". */
  suffix: string;
}

/** No word in the shop is smaller than this, though a figure may be. */
const WORD_PX = 16;

function fontSize({ disc }: Geometry): number {
  const size = Math.max(11, Math.min(24, disc * 0.6));
  return size > WORD_PX - 2 ? Math.max(WORD_PX, size) : size;
}

/** With `nameOf`, an envelope also names the node that all its hints are for, if there is room. */
export function placeHints(
  g: Geometry,
  groups: readonly (Omit<HintGroup, 'target'> & Partial<HintGroup>)[],
  nameOf?: (node: number) => string,
): HintCount[] {
  const counts = new Map<number, number>();
  for (const { holder, count } of groups) counts.set(holder, (counts.get(holder) ?? 0) + count);
  const size = fontSize(g);
  const room = isNarrow(g) ? 0 : (2 * Math.PI * g.orbit) / g.nodes / size;
  const suffixOf = (holder: number) => {
    const [{ target } = {}, another] = groups.filter((it) => it.holder === holder);
    const name = target === undefined || another ? '' : nameOf?.(target);
    return name && name.length <= 2 && room > 5.5 + name.length ? ` for ${name}` : '';
  };
  return [...(g.dots ? [] : counts)].map(([holder, count]) => {
    const isIsolated = holder === g.isolated?.node;
    const hasFigure = room > 4.5 && !isIsolated;
    const suffix = hasFigure && size >= WORD_PX ? suffixOf(holder) : '';
    const width =
      size * (hasFigure ? 2.1 + 0.64 * String(count).length + 0.5 * suffix.length : 1.3);
    const height = size * (hasFigure ? 1.6 : 1);
    const way = polar(nodeTurn(g, holder), 1);
    const inset = g.disc + 3 + (Math.abs(way.x) * width + Math.abs(way.y) * height) / 2;
    // An isolated node keeps its envelope on its own side of the wall.
    const corner = shifted(nodeAt(g, holder), { x: g.disc * 0.6, y: g.disc * 0.6 });
    return {
      ...(isIsolated ? corner : polar(nodeTurn(g, holder), g.orbit - inset)),
      width,
      height,
      holder,
      count,
      hasFigure,
      suffix,
    };
  });
}

/** Draws a mark with its count, around the origin. */
export function drawPlate(
  g: Geometry,
  mark: Mark,
  { width, height, count, hasFigure, suffix }: HintCount,
): SVGTemplateResult {
  const size = fontSize(g);
  if (!hasFigure) return drawMark(mark, undefined, width);
  return svg`<rect x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx=${size * 0.4} />
    ${drawMark(mark, { x: size * 0.9 - width / 2, y: 0 }, size)}
    <text translate="no" x=${size * 0.68} y=${size * 0.36} .style=${`font-size:${size}px`}>${count}${suffix}</text>`;
}

/** Draws the pin that attaches an envelope to its holder. */
function drawPin(g: Geometry, hint: HintCount): SVGTemplateResult | typeof nothing {
  if (!hint.hasFigure) return nothing;
  const from = polar(nodeTurn(g, hint.holder), g.orbit - g.disc * 0.8);
  return svg`<path class="hint-pin" d="M${pt(from)}L${pt(hint)}" />`;
}

export const drawHints = (g: Geometry, hints: readonly HintCount[]): SVGTemplateResult[] =>
  hints.map(
    (hint) => svg`${drawPin(g, hint)}
      <g class="hints" aria-hidden="true" data-holder=${hint.holder} transform="translate(${pt(hint)})"
      >${drawPlate(g, 'hint', hint)}</g>`,
  );
