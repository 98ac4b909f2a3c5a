/** Stale gets by the time since their put: points with their intervals, and the model's line. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { figure } from '../../state/text';
import { type Counted, interval } from './shares';

export interface StalePlot {
  label: string;
  /** At so many steps each: how many gets, and how many of them were stale. */
  points: readonly Counted[];
  /** The model's chance at each quarter of a step; empty until it is known. */
  model: readonly number[];
  stepMs: number;
  /** The greatest share of any plot beside this one. */
  max: number;
  /** The point that is spoken of; a plot without one is small. */
  chosen: number | null;
  choose: (point: number) => void;
}

const WIDE = { width: 480, height: 330, left: 44, right: 26, top: 30, bottom: 40 };
const SMALL = { width: 300, height: 150, left: 40, right: 24, top: 14, bottom: 34 };
/** Ends of the one scale, in percent. */
const ENDS = [1, 2, 5, 10, 20, 30, 40, 50, 60, 80, 100];

/** The first end that holds the share. */
export const endOf = (share: number): number => ENDS.find((end) => end >= share * 100) ?? 100;

export function stalePlot(of: StalePlot): SVGTemplateResult {
  const isWide = of.chosen !== null;
  const box = isWide ? WIDE : SMALL;
  const end = endOf(of.max);
  const last = Math.max(1, of.points.length - 1);
  const x = (step: number) => box.left + (step / last) * (box.width - box.left - box.right);
  const y = (share: number) =>
    box.height - box.bottom - ((100 * share) / end) * (box.height - box.top - box.bottom);
  const parts = isWide ? 4 : 2;
  const ticks = Array.from({ length: parts + 1 }, (_, i) => (i * end) / parts);
  const every = isWide ? 1 : 4;
  const path = of.model.map((share, i) => `${x(i / 4).toFixed(1)} ${y(share).toFixed(1)}`);
  return svg`<svg class="chart stale" viewBox="0 0 ${box.width} ${box.height}" role="img"
      aria-label=${of.label}>
    <g class="grid">${ticks.map(
      (tick, i) => svg`<path d="M${box.left} ${y(tick / 100)}H${box.width - box.right}" />
        <text class="r" x=${box.left - 7} y=${y(tick / 100) + 4}>${tick}${
          i === parts ? ' %' : ''
        }</text>`,
    )}</g>
    <g class="mid">${of.points.map((_, i) =>
      i % every
        ? nothing
        : svg`<text x=${x(i)} y=${y(0) + 17}>${Number((i * of.stepMs).toPrecision(4))}${
            i === last ? ' ms' : ''
          }</text>`,
    )}</g>
    ${path.length ? svg`<path class="model" d="M${path.join('L')}" />` : nothing}
    ${path.length && isWide ? key(x((of.points.length - 1) * 0.54)) : nothing}
    ${of.points.map((counted, i) => point(of, counted, i, x, y))}
  </svg>`;
}

type Scale = (value: number) => number;

/** In the corner that a falling line leaves free. */
const key = (x: number): SVGTemplateResult => svg`<path class="model" d="M${x} 52h24" />
  <text x=${x + 32} y="56">model: WARS, the</text>
  <text x=${x + 32} y="71">same latencies</text>
  <path class="ci" d="M${x + 12} 81v18" /><circle cx=${x + 12} cy="90" r="4" />
  <text x=${x + 32} y="94">measured, 95% interval</text>`;

function point(of: StalePlot, counted: Counted, i: number, x: Scale, y: Scale) {
  const [all, stale] = counted;
  if (!all) return nothing;
  const share = stale / all;
  const [low, high] = interval(counted).map((end) => y(end).toFixed(1));
  const isWide = of.chosen !== null;
  const [cx, cy] = [x(i), y(share).toFixed(1)];
  // Counts that would stand on one another say less than none.
  const isLast = i === of.points.length - 1;
  const isTold = isWide && (of.chosen === i || (i % 2 === 0 && !isLast));
  return svg`<g class="point" @click=${() => of.choose(i)}>
    <path class="ci" d="M${cx} ${low}V${high}" />
    ${of.chosen === i ? svg`<circle class="around" cx=${cx} cy=${cy} r="10" />` : nothing}
    <circle cx=${cx} cy=${cy} r=${isWide ? 4 : 3} />
    ${
      isTold
        ? svg`<text class=${isLast ? 'r' : ''} x=${isLast ? cx + 14 : cx + 12}
            y=${Number(cy) - (isLast ? 14 : 9)}><tspan class="found">${figure(stale)}</tspan>${
              stale ? ` of ${figure(all)}` : ''
            }</text>`
        : nothing
    }</g>`;
}
