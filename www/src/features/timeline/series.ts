/** Draws the requests and the unrepaired keys of a run over time. */

import { html, type TemplateResult } from 'lit';
import type { HealthSample, HealthSeries } from '../../engine/types';
import type { TimeWindow } from './lanes';

const WIDTH = 1000;
/** A single failure or key stays visible beside hundreds. */
const LEAST = 0.12;

type Field = keyof HealthSample;

/** Returns the path of one field's bars, each on top of the bar of the field `below`. */
function bars(
  { from_ms, width_ms, samples }: HealthSeries,
  { from, span }: TimeWindow,
  [field, below]: [Field, Field?],
  scale: (sample: HealthSample, field?: Field) => number,
  fill: number,
): string {
  const width = (width_ms / span) * WIDTH;
  const left = ((from_ms - from) / span) * WIDTH;
  const bar = (sample: HealthSample, i: number) => {
    if (!sample[field]) return '';
    const [x, bottom] = [left + i * width, 1 - scale(sample, below)];
    const [across, up] = [(width * fill).toFixed(1), scale(sample, field).toFixed(3)];
    return `M${x.toFixed(1)} ${bottom.toFixed(3)}h${across}v-${up}h-${across}z`;
  };
  return samples.map(bar).join('');
}

/** `lower` is drawn below `upper`. The tallest bar is `most` high, and a taller one is cut. */
function lane(
  series: HealthSeries,
  window: TimeWindow,
  [lower, upper]: [Field, Field],
  most: number,
  fill: number,
): TemplateResult {
  const scale = (sample: HealthSample, field?: Field) => {
    const full = Math.max(most, sample[lower] + sample[upper]);
    return field && sample[field] ? Math.max(LEAST, sample[field] / full) : 0;
  };
  return html`<div class="lane series"><svg viewBox="0 0 ${WIDTH} 1" preserveAspectRatio="none">
    <path class=${upper} d=${bars(series, window, [upper, lower], scale, fill)} />
    <path class=${lower} d=${bars(series, window, [lower], scale, fill)} /></svg></div>`;
}

export function seriesLanes(series: HealthSeries, window: TimeWindow): TemplateResult {
  const { samples } = series;
  const requests = samples.map(({ served, failed }) => served + failed).sort((a, b) => a - b);
  // A burst, such as the one that fills the carts, would flatten all other bars.
  const usual = Math.max(1, (requests[Math.floor((requests.length - 1) * 0.75)] ?? 0) * 1.25);
  const keys = Math.max(1, ...samples.map(({ hinted, short }) => hinted + short));
  return html`${lane(series, window, ['failed', 'served'], usual, 0.75)}
    ${lane(series, window, ['hinted', 'short'], keys, 1.02)}`;
}
