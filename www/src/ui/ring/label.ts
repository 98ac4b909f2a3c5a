/** A card on the stage: a few lines of text, sized to fit. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { type Bar, drawBar } from '../bars';
import { drawBadge, type Mark } from '../marks';
import type { Size } from './placement';
import type { Box } from './words';

export interface Line {
  kind: 'role' | 'datum' | 'detail' | 'result' | 'remark';
  text: string;
  /** Replaces the text where room is short. An empty string omits the line. */
  short?: string;
}

export interface Label {
  /** The name of the node, client or key that it describes. */
  of: string;
  /** CSS classes. */
  look: string;
  lines: Line[];
  /** Stands on the card's upper right corner. */
  mark?: Mark;
  /** Stands below the text. */
  bar?: Bar;
  /** Whether a person is drawn before the first line. */
  hasFigure?: boolean;
}

export interface Typeset extends Label, Size {
  lines: (Line & { font: string; px: number; indent: number; y: number })[];
  padding: number;
  /** The text for screen readers, without the line breaks. */
  spoken: string;
}

export interface Style {
  /** The font size of a value, in pixels. */
  size: number;
  /** Enlarges the smallest font size. */
  scale: number;
  isShort: boolean;
  /** Whether to wrap long lines. */
  isNarrow: boolean;
}

const BAR_PX = 6;
const CHARACTERS_MAX = 26;
const VALUE_END = 15;
const NARROW_ITEMS = /\S.{0,10}(,(?= )|.?$)|\S.*?(,(?= )|$)/g;
const NARROW_WORDS = /\S.{0,11}(?= |$)|\S+/g;
let context: CanvasRenderingContext2D | null = null;

function widthOf(text: string, font: string): number {
  context ??= document.createElement('canvas').getContext('2d');
  if (!context) return 0;
  context.font = font;
  return context.measureText(text).width;
}

/** Only a label's sole value wraps, and only after a comma, so that it reads as one version. */
function wrapped({ kind, text }: Line, all: readonly Line[]): string[] {
  if (kind === 'detail') return [text];
  if (kind !== 'datum') return text.split(' · ').flatMap((part) => part.match(NARROW_WORDS) ?? []);
  const isSole = all.filter((line) => line.kind === 'datum').length === 1;
  return (isSole && text.match(NARROW_ITEMS)) || [text];
}

/** Lays out a label. Long lines are shortened with an ellipsis. */
export function typeset(label: Label, { size, scale, isShort, isNarrow }: Style): Typeset {
  const padding = size * 0.55;
  let y = padding * 0.6;
  let width = label.bar === undefined ? 0 : size * 4.4;
  const shown = label.lines
    .filter(({ short }) => !isShort || short !== '')
    .map(({ kind, text: long, short = long }) => {
      const whole = isShort ? short : long;
      // A value keeps its end, where a cart has its newest item.
      const end = kind === 'datum' ? whole.slice(-VALUE_END) : '';
      const start = whole.slice(0, CHARACTERS_MAX - 1 - end.length);
      const text = whole.length > CHARACTERS_MAX ? `${start}…${end}` : whole;
      return { kind, text };
    });
  const hasSiblings = shown.filter(({ kind }) => kind === 'datum').length > 1;
  const lines = shown.flatMap((line, row) => {
    const { kind } = line;
    const px = Math.round(kind === 'datum' ? size : Math.max(11 * scale, size * 0.72));
    const font = `${kind === 'datum' ? 600 : 400} ${px}px system-ui, sans-serif`;
    return (isNarrow ? wrapped(line, shown) : [line.text]).map((text, part) => {
      const isFirst = row === 0 && part === 0;
      const indent = (label.hasFigure && isFirst) || (kind === 'datum' && hasSiblings) ? px : 0;
      width = Math.max(width, indent + widthOf(text, font));
      y += px * 1.3;
      return { kind, text, font, px, indent, y: y - px * 0.3 };
    });
  });
  const spoken = shown.map(({ text }) => text).join('; ');
  const height = y + padding * 0.7 + (label.bar === undefined ? 0 : BAR_PX + 4);
  return { ...label, lines, spoken, padding, width: width + 2 * padding, height };
}

/** A person and a bullet, each one unit high, and standing on the baseline. */
const PERSON = 'M0 .05a.38 .38 0 0 1 .76 0zM.38 -.38a.21 .21 0 1 0 -.001 0z';
const BULLET = 'M.3 -.15a.2 .2 0 1 0 -.001 0z';

/** A bullet sets each sibling apart, so that two do not read as one value. */
function drawMark({ kind, px, indent, y }: Typeset['lines'][number], x: number) {
  if (indent === 0) return nothing;
  return svg`<path class="mark" d=${kind === 'datum' ? BULLET : PERSON}
    transform="translate(${x} ${y}) scale(${px})" />`;
}

export function drawLabel(label: Typeset, { left, top }: Box): SVGTemplateResult {
  const { width, height, padding, bar } = label;
  return svg`<g class="label ${label.look}" data-of=${label.of} role="img"
      aria-label="${label.of}: ${label.spoken}"
      transform="translate(${Math.round(left)} ${Math.round(top)})">
    <rect class="plate" width=${width} height=${height} rx=${padding * 0.9} />
    ${label.mark ? drawBadge(label.mark, { x: width - padding / 2, y: 2 }, Math.max(12, padding * 1.6)) : nothing}
    ${label.lines.map(
      (line) => svg`${drawMark(line, padding)}<text class="l ${line.kind}"
        translate=${line.kind === 'datum' || line.kind === 'detail' ? 'no' : nothing} x=${padding + line.indent}
        y=${line.y} .style=${`font:${line.font}`}>${line.text}</text>`,
    )}
    ${
      bar === undefined
        ? nothing
        : svg`<g transform="translate(${padding} ${height - padding * 0.8 - BAR_PX})
            scale(${width - 2 * padding} ${BAR_PX})">${drawBar(bar)}</g>`
    }</g>`;
}
