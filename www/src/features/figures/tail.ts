/** The figure of lesson 12: the distribution of write latency, with a dot for each write (§2.2). */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import * as z from 'zod/mini';
import { figure } from '../../state/text';
import { type Figure, type Scene, viewOf } from './figure';
import { axis, slider } from './parts';
import { whole } from './schema';
import styles from './tail.css?inline';
import { runTail, SLOW, type Tail, type TailSetup, USUAL, WRITES } from './tail-trial';

type Shown = Scene<TailSetup, Tail>;

const FACTOR_MAX = 6;
const SLA_MS = 100;

/** The axis is fixed within a stage, so that a longer tail looks longer. */
const axisOf = (stage: number): number => (stage > 0 ? 2000 : 200);
const rounded = (ms: number): string => `${figure(Math.round(ms))}\u00a0ms`;

/** A dot is a line without length, so that it stays round in a stretched box. */
function dots({ all_ms, p999_ms }: Tail, percentOf: (ms: number) => number) {
  const path = (isBeyond: boolean) => {
    const places = all_ms.map((ms, i) =>
      ms > p999_ms === isBeyond ? `M${percentOf(ms).toFixed(1)} ${2 + (i % 193) / 2}h0.001` : '',
    );
    return [...new Set(places)].join('');
  };
  return svg`<path d=${path(false)} /><path class="slowest" d=${path(true)} />`;
}

function picture({ stage, result }: Shown): TemplateResult {
  const end = axisOf(stage);
  const percentOf = (ms: number) => Math.min(1, ms / end) * 100;
  const marker = (look: string, name: string, ms: number) =>
    html`<div class="marker ${look} ${percentOf(ms) > 50 ? 'leftwards' : ''}"
      .style=${`left:${percentOf(ms)}%`}><span>${name} <b>${rounded(ms)}</b></span></div>`;
  return html`<div class="distribution">
    <div class="figure-plot"><svg viewBox="0 0 100 100" preserveAspectRatio="none"
        aria-hidden="true">${guard([result], () => dots(result, percentOf))}</svg>
      ${marker('median', 'Median', result.median_ms)} ${marker('mean', 'Mean', result.mean_ms)}
      ${marker('p999', '99.9th percentile', result.p999_ms)}</div>
    ${axis(end, end / 4, (ms) => `${figure(ms)}${ms === end ? '+' : ''}`)}
    <p class="figure-legend">Latency in ms. A dot for each of ${figure(WRITES)} writes; the
      ${WRITES / 1000} slowest are large.</p></div>`;
}

function caption({ result }: Shown): TemplateResult {
  const { setup, usual, mean_ms, p999_ms } = result;
  if (setup.factor === USUAL.factor && setup.w === USUAL.w) {
    return html`The mean is ${rounded(mean_ms)}, but now and then a replica responds late.
      <b>One write in a thousand takes more than ${rounded(p999_ms)}.</b>`;
  }
  if (setup.w === 1) {
    return html`<b>The coordinator waits for no other replica, so this tail is gone.</b>
      The price: when the write succeeds, only one node has it.`;
  }
  const change = (from: number, to: number) =>
    rounded(from) === rounded(to)
      ? `stays at ${rounded(to)}`
      : `goes from ${Math.round(from)} to ${rounded(to)}`;
  const subject =
    setup.w === USUAL.w
      ? `${SLOW} matters only when B is late too. The mean`
      : `Compared with W\u00a0=\u00a0${USUAL.w} and no slow node, the mean`;
  return html`${subject}
    ${change(usual.mean_ms, mean_ms)}.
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

export const FIGURE: Figure<TailSetup, Tail> = {
  id: 'tail',
  name: 'The distribution of write latency',
  styles,
  schema: z.object({ factor: whole(1, FACTOR_MAX), w: whole(1, 3) }),
  stages: [
    {
      name: 'The tail',
      prompt: `Each write waits for W = 2 of its 3 replicas. Slow ${SLOW} down.`,
      start: USUAL,
      varies: ['factor'],
      goal: `a 99.9th percentile over ${SLA_MS} ms.`,
      isReached: ({ p999_ms }) => Math.round(p999_ms) > SLA_MS,
      examples: [{ factor: FACTOR_MAX }],
    },
    {
      name: 'Change W',
      prompt: 'The axis is now ten times as long. Change how many replicas a write waits for.',
      start: { ...USUAL, factor: FACTOR_MAX },
      varies: ['factor', 'w'],
      goal: 'find the W with the longest tail.',
      isReached: ({ setup }) => setup.w === 3,
      examples: [
        { factor: FACTOR_MAX, w: 1 },
        { factor: FACTOR_MAX, w: 3 },
      ],
    },
  ],
  run: runTail,
  picture,
  caption,
  controls,
};

export const view = viewOf(FIGURE);
