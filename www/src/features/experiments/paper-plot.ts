/** Points of a few series beside what was published: filled is measured, hollow is the paper's. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { PaperPoint } from '../../engine/types';
import { ticksTo } from './chart';

const [WIDTH, HEIGHT] = [640, 320];
const [LEFT, RIGHT, TOP, BOTTOM] = [46, 16, 40, 44];

/** Series differ in shape, so that no hue is needed: a circle, a square, a triangle. */
function mark(series: number, x: number, y: number, look: string): SVGTemplateResult {
  if (series === 0) return svg`<circle class=${look} cx=${x} cy=${y} r="4.5" />`;
  const shape = series === 1 ? 'm-4.5 -4.5h9v9h-9z' : 'm0 -5.5l5.5 10h-11z';
  return svg`<path class="mark ${look}" d="M${x} ${y}${shape}" />`;
}

export function comparedPlot(
  label: string,
  xName: string,
  points: readonly PaperPoint[],
): SVGTemplateResult {
  const places = [...new Set(points.map((point) => point.at))];
  const series = [...new Set(points.map((point) => point.series))];
  const ticks = ticksTo(Math.max(0, ...points.flatMap((p) => [p.measured, p.published ?? 0])));
  const end = ticks.at(-1) ?? 1;
  const x = (at: string) =>
    LEFT + ((places.indexOf(at) + 0.5) / places.length) * (WIDTH - LEFT - RIGHT);
  const y = (value: number) => HEIGHT - BOTTOM - (value / end) * (HEIGHT - TOP - BOTTOM);
  const published = (name: string) =>
    points.flatMap((p) =>
      p.series === name && p.published !== undefined ? [`${x(p.at)} ${y(p.published)}`] : [],
    );
  const names = [...series.map((name, i) => ({ name, i, look: '' }))];
  const key = names.length === 1 ? [{ name: 'measured', i: 0, look: '' }] : names;
  const legend = [...key, { name: 'in the paper', i: 0, look: 'hollow' }];
  return svg`<svg class="chart" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img"
      aria-label=${`${label}; the table below has the figures`}>
    <g class="grid">${ticks.map(
      (tick) => svg`<path d="M${LEFT} ${y(tick)}H${WIDTH - RIGHT}" />
        <text class="r" x=${LEFT - 8} y=${y(tick) + 4}>${tick.toLocaleString('en')}</text>`,
    )}</g>
    <g class="mid">${places.map(
      (at) => svg`<text x=${x(at)} y=${y(0) + 17}>${short(at)}</text>`,
    )}<text class="axis-name" x=${(LEFT + WIDTH - RIGHT) / 2} y=${HEIGHT - 5}>${xName}</text></g>
    ${series.map((name) => {
      const line = published(name);
      return line.length > 1 ? svg`<path class="model" d="M${line.join('L')}" />` : nothing;
    })}
    ${points.map((point) => {
      const i = series.indexOf(point.series);
      return svg`${
        point.published === undefined ? nothing : mark(i, x(point.at), y(point.published), 'hollow')
      }${mark(i, x(point.at), y(point.measured), '')}`;
    })}
    ${
      points.length
        ? legend.map(
            ({ name, i, look }, place) => svg`${mark(i, LEFT + 8 + place * 140, 14, look)}
              <text x=${LEFT + 20 + place * 140} y="18">${name}</text>`,
          )
        : nothing
    }
  </svg>`;
}

/** What stands below a point has little room; the table has it whole. */
const short = (at: string): string => (at.length > 20 ? `${at.slice(0, 19)}…` : at);
