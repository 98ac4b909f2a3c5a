/** Draws the outcomes of requests and the unrepaired keys of a run over time. */

import { html, svg, type TemplateResult } from 'lit';
import type { HealthSample, HealthSeries } from '../../engine/types';
import { sumOf } from '../../state/outcomes';
import { OUTCOMES } from '../../ui/outcome-marks';
import type { TimeWindow } from './lanes';

const WIDTH = 1000;
/** A single failure or key stays visible beside hundreds. */
const LEAST = 0.12;

interface Lane {
  /** The class of each part of a bar, from the bottom up. */
  looks: readonly string[];
  partsOf(sample: HealthSample): number[];
  /** The count that fills the lane. A taller bar is scaled down. */
  most: number;
  /** The width of a bar, relative to its interval. */
  fill: number;
}

function draw(series: HealthSeries, { from, span }: TimeWindow, lane: Lane): TemplateResult {
  const width = (series.width_ms / span) * WIDTH;
  const left = ((series.from_ms - from) / span) * WIDTH;
  const across = (width * lane.fill).toFixed(1);
  const paths = lane.looks.map(() => '');
  for (const [i, sample] of series.samples.entries()) {
    const heights = lane.partsOf(sample).map((part) => part && Math.max(LEAST, part / lane.most));
    const full = Math.max(
      1,
      heights.reduce((sum, height) => sum + height),
    );
    let bottom = 1;
    for (const [part, height] of heights.entries()) {
      const [x, up] = [(left + i * width).toFixed(1), (height / full).toFixed(3)];
      if (height) paths[part] += `M${x} ${bottom.toFixed(3)}h${across}v-${up}h-${across}z`;
      bottom -= height / full;
    }
  }
  return html`<div class="lane series"><svg viewBox="0 0 ${WIDTH} 1" preserveAspectRatio="none"
    >${lane.looks.map((look, i) => svg`<path class=${look} d=${paths[i]} />`)}</svg></div>`;
}

/** The worst outcomes are at the bottom, where their heights are easiest to compare. */
const UPWARDS = OUTCOMES.toReversed();

export function seriesLanes(series: HealthSeries, window: TimeWindow): TemplateResult {
  const { samples } = series;
  const totals = samples.map(({ requests }) => sumOf(requests)).sort((a, b) => a - b);
  const outcomes: Lane = {
    looks: UPWARDS.map((outcome) => `saw-${outcome}`),
    partsOf: ({ requests }) => UPWARDS.map((outcome) => requests[outcome]),
    // A burst, such as the one that fills the carts, would flatten all other bars.
    most: Math.max(1, (totals[Math.floor((totals.length - 1) * 0.75)] ?? 0) * 1.25),
    fill: 0.75,
  };
  const keys: Lane = {
    looks: ['hinted', 'short'],
    partsOf: ({ hinted, short }) => [hinted, short],
    most: Math.max(1, ...samples.map(({ hinted, short }) => hinted + short)),
    fill: 1.02,
  };
  return html`${draw(series, window, outcomes)} ${draw(series, window, keys)}`;
}
