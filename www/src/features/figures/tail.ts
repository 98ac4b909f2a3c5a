/** The figure of lesson 12: the distribution of write latency, with a dot for each write (§2.2). */

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import * as z from 'zod/mini';
import { figure } from '../../state/text';
import { type Scene, viewOf } from './figure';
import { slider, tintFor } from './parts';
import { whole } from './schema';
import styles from './tail.css?inline';
import { NODES, runTail, SLOW, type Tail, type TailSetup, USUAL, WRITES } from './tail-trial';

type Shown = Scene<TailSetup, Tail>;

const AXIS_MS = 140;
const TICK_MS = 20;
const BIN_MS = 2;
/** A bin is this many dots wide. */
const ACROSS = 2;
/** The dots fall in this many groups, one after another. */
const GROUPS = 20;
const FACTOR_MAX = 6;

/** A latency beyond the axis stands at its end. */
const percentOf = (ms: number): number => (Math.min(ms, AXIS_MS) / AXIS_MS) * 100;
const rounded = (ms: number): string => `${Math.round(ms)}\u00a0ms`;

/** Stacks the writes by latency, in a box of 100 by 100. Those with the slow replica lie on top. */
function dotsOf({ writes, setup }: Tail): { x: number; y: number; isMarked: boolean }[] {
  const dots = writes.map(({ latency_ms, hasSlowReplica }) => ({
    bin: Math.floor(Math.min(latency_ms, AXIS_MS - BIN_MS) / BIN_MS),
    isMarked: hasSlowReplica && setup.factor > 1,
    below: 0,
  }));
  const counts = new Map<number, number>();
  for (const dot of dots.toSorted((one, other) => Number(one.isMarked) - Number(other.isMarked))) {
    dot.below = counts.get(dot.bin) ?? 0;
    counts.set(dot.bin, dot.below + 1);
  }
  const pitch = 96 / Math.ceil(Math.max(...counts.values()) / ACROSS);
  return dots.map(({ bin, below, isMarked }) => ({
    x: percentOf((bin + ((below % ACROSS) + 0.5) / ACROSS) * BIN_MS),
    y: 98 - Math.floor(below / ACROSS) * pitch,
    isMarked,
  }));
}

/** A dot is a line without length, so that it stays round in a stretched box. */
function fallingDots(result: Tail): SVGTemplateResult[] {
  const dots = dotsOf(result);
  const size = Math.ceil(dots.length / GROUPS);
  return Array.from({ length: GROUPS }, (_, i) => {
    const group = dots.slice(i * size, (i + 1) * size);
    const path = (isSlow: boolean) =>
      group
        .filter(({ isMarked }) => isMarked === isSlow)
        .map(({ x, y }) => `M${x.toFixed(2)} ${y.toFixed(2)}h0.001`)
        .join('');
    return svg`<g .style=${`--group:${i}`}><path d=${path(false)} />
      <path class="slow ${tintFor(SLOW)}" d=${path(true)} /></g>`;
  });
}

function marker(look: string, name: string, ms: number): TemplateResult {
  const side = percentOf(ms) > 55 ? 'leftwards' : '';
  return html`<div class="marker ${look} ${side}" .style=${`left:${percentOf(ms)}%`}
    ><span>${name} <b>${rounded(ms)}</b></span></div>`;
}

function picture({ result }: Shown): TemplateResult {
  const ticks = Array.from({ length: AXIS_MS / TICK_MS + 1 }, (_, i) => i * TICK_MS);
  const slow = html`<span><i class=${tintFor(SLOW)}></i>${SLOW} is one of its replicas</span>`;
  return html`<div class="distribution">
    <div class="plot">${keyed(
      result,
      html`<svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true"
        >${fallingDots(result)}</svg>`,
    )}
      ${marker('median', 'Median', result.median_ms)}
      ${marker('p999', '99.9th percentile', result.p999_ms)}</div>
    <div class="axis" aria-hidden="true">${ticks.map(
      (ms) =>
        html`<span .style=${`left:${percentOf(ms)}%`}>${ms}${ms === AXIS_MS ? '+' : ''}</span>`,
    )}</div>
    <p class="figure-legend"><span><i></i>a write, by its latency in ms</span>
      ${result.setup.factor > 1 ? slow : nothing}</p></div>`;
}

function caption({ result }: Shown): TemplateResult {
  const { setup, usual, median_ms, p999_ms } = result;
  if (setup.factor === USUAL.factor && setup.w === USUAL.w) {
    return html`Of ${figure(WRITES)} writes on ${NODES} nodes, half take at most
      ${rounded(median_ms)}. <b>One in a thousand takes more than ${rounded(p999_ms)}.</b>`;
  }
  const change = (from: number, to: number) =>
    rounded(from) === rounded(to)
      ? `stays at ${rounded(to)}`
      : `goes from ${Math.round(from)} to ${rounded(to)}`;
  return html`Compared with W&nbsp;=&nbsp;${USUAL.w} and no slow node, the median
    ${change(usual.median_ms, median_ms)}.
    <b>The 99.9th percentile ${change(usual.p999_ms, p999_ms)}.</b>`;
}

function controls({ stage, setup: { factor, w }, change }: Shown): TemplateResult {
  const slowness = slider({
    name: `Slowness of ${SLOW}`,
    text: factor > 1 ? `${SLOW} is ${factor}× slower` : `${SLOW} is not slow`,
    value: factor,
    range: [1, FACTOR_MAX],
    set: (value) => change({ factor: value }),
  });
  const quorum = slider({
    name: 'W',
    text: `W = ${w} of 3`,
    value: w,
    range: [1, 3],
    set: (value) => change({ w: value }),
  });
  return html`${slowness} ${stage > 0 ? quorum : nothing}`;
}

export const view = viewOf<TailSetup, Tail>({
  id: 'tail',
  name: 'The distribution of write latency',
  styles,
  schema: z.object({ factor: whole(1, FACTOR_MAX), w: whole(1, 3) }),
  stages: [
    {
      name: 'The tail',
      prompt: `Each write waits for W = 2 of its 3 replicas. Slow ${SLOW} down.`,
      start: USUAL,
      examples: [{ factor: FACTOR_MAX }],
    },
    {
      name: 'Change W',
      prompt: `With ${SLOW} slow, change how many replicas a write waits for.`,
      start: { ...USUAL, factor: FACTOR_MAX },
      examples: [
        { factor: FACTOR_MAX, w: 3 },
        { factor: FACTOR_MAX, w: 1 },
      ],
    },
  ],
  run: runTail,
  picture,
  caption,
  controls,
});
