/** Draws the outcomes of requests and the unrepaired keys of a run over time. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import type { HealthSample, HealthSeries, RequestOutcome, RunAction } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { percent, sumOf } from '../../state/shop/outcomes';
import { hasSentTraffic, lastingRush, servedShare, shoppersOf } from '../../state/shop/traffic';
import { colourOf } from '../../ui/marks';
import { markOfOutcome, OUTCOMES } from '../../ui/shop/outcome-marks';
import type { TimeWindow } from './lanes';

const WIDTH = 1000;
/** A single failure or key stays visible beside hundreds. */
const LEAST = 0.12;

/** Failures join into a block, and inconsistent reads are thin, so that neither needs its colour. */
const FILLS: Record<string, number> = { [colourOf('failed')]: 1.02, [colourOf('stale')]: 0.36 };

interface Lane {
  /** The class of each part of a bar, from the bottom up. */
  looks: readonly string[];
  partsOf(sample: HealthSample): number[];
  /** The count that fills the lane. A taller bar is scaled down. */
  most: number;
  /** The width of a bar, relative to its interval, unless its look has one of its own. */
  fill: number;
  /** The height of the smallest part. */
  least?: number;
  /** A path above the bars. */
  line?: string;
}

function draw(series: HealthSeries, { from, span }: TimeWindow, lane: Lane): TemplateResult {
  const width = (series.width_ms / span) * WIDTH;
  const left = ((series.from_ms - from) / span) * WIDTH;
  const fills = lane.looks.map((look) => FILLS[look] ?? lane.fill);
  const paths = lane.looks.map(() => '');
  for (const [i, sample] of series.samples.entries()) {
    const heights = lane
      .partsOf(sample)
      .map((part) => part && Math.max(lane.least ?? LEAST, part / lane.most));
    const full = Math.max(
      1,
      heights.reduce((sum, height) => sum + height),
    );
    let bottom = 1;
    for (const [part, height] of heights.entries()) {
      const fill = fills[part] ?? lane.fill;
      const x = (left + (i + (lane.fill - fill) / 2) * width).toFixed(1);
      const across = (width * fill).toFixed(1);
      const up = (height / full).toFixed(3);
      if (height) paths[part] += `M${x} ${bottom.toFixed(3)}h${across}v-${up}h-${across}z`;
      bottom -= height / full;
    }
  }
  return html`<div class="lane series"><svg viewBox="0 0 ${WIDTH} 1" preserveAspectRatio="none"
    >${lane.looks.map((look, i) => svg`<path class=${look} d=${paths[i]} />`)}
    ${lane.line ? svg`<path class="demand" d=${lane.line} />` : nothing}</svg></div>`;
}

/** Ordinary requests have no colour, so that the others stand out. */
const lookOf = (outcome: RequestOutcome): string =>
  outcome === 'current' ? 'ordinary' : colourOf(markOfOutcome(outcome));

/** The worst outcomes are at the bottom, where their heights are easiest to compare. */
const UPWARDS = OUTCOMES.toReversed();

/** Draws a rush to scale: what was served, the failures on top, and a line for the traffic. */
function rushLane(
  series: HealthSeries,
  { from, span }: TimeWindow,
  actions: readonly RunAction[],
): Lane {
  const end_ms = series.from_ms + series.samples.length * series.width_ms;
  const changes = actions.filter(({ shop, from_ms }) => shop && from_ms < end_ms);
  const levels = changes
    .filter((_, i) => (changes[i + 1]?.from_ms ?? Infinity) > from)
    .map(({ shop, from_ms }) => ({
      from_ms,
      count: ((shop?.requests_per_second ?? 0) * series.width_ms) / 1000,
    }));
  const most = 1.1 * Math.max(1, ...levels.map(({ count }) => count));
  const x = (ms: number) => (Math.max(0, (ms - from) / span) * WIDTH).toFixed(1);
  const steps = levels.map(({ from_ms, count }, i) => {
    const y = (1 - count / most).toFixed(3);
    return i === 0 ? `M${x(from_ms)} ${y}` : `H${x(from_ms)}V${y}`;
  });
  return {
    looks: OUTCOMES.map(lookOf),
    partsOf: ({ requests }) => OUTCOMES.map((outcome) => requests[outcome]),
    ...{ most, fill: 0.75, least: LEAST / 4 },
    line: steps.length > 0 ? `${steps.join('')}H${x(end_ms)}` : '',
  };
}

/** During a rush, names the line and the bars. */
export function rushLegend({ snap, actions, incident }: RunView): TemplateResult | typeof nothing {
  if (!snap?.health?.load || !snap.series || !lastingRush(incident)) return nothing;
  return html`<span class="rush-legend">
    <span title="On average. A shopper whose read fails sends no write.">asked ${shoppersOf(actions)?.requests_per_second}/s</span>
    <span>served ${percent({ part: servedShare(snap.health, incident), whole: Number(hasSentTraffic(actions, snap.now)) })}</span></span>`;
}

export function seriesLanes(
  series: HealthSeries,
  window: TimeWindow,
  { scheduled: actions, incidents }: Pick<RunView, 'scheduled' | 'incidents'>,
): TemplateResult {
  const hasRush = incidents
    .flatMap(({ rushes }) => rushes)
    .some(
      ({ from_ms, to_ms = Infinity }) => to_ms > window.from && from_ms < window.from + window.span,
    );
  const { samples } = series;
  const totals = samples.map(({ requests }) => sumOf(requests)).sort((a, b) => a - b);
  const outcomes: Lane = {
    looks: UPWARDS.map(lookOf),
    partsOf: ({ requests }) => UPWARDS.map((outcome) => requests[outcome]),
    // A burst, such as the one that fills the carts, would flatten all other bars.
    most: Math.max(1, (totals[Math.floor((totals.length - 1) * 0.75)] ?? 0) * 1.25),
    fill: 0.75,
  };
  const keys: Lane = {
    looks: [colourOf('short')],
    partsOf: ({ hinted, short }) => [hinted + short],
    most: Math.max(1, ...samples.map(({ hinted, short }) => hinted + short)),
    fill: 1.02,
  };
  return html`${draw(series, window, hasRush ? rushLane(series, window, actions) : outcomes)} ${draw(series, window, keys)}`;
}
