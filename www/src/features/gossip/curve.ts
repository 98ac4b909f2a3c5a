/** The card with the count of a frame, and that count over time. */

import { html, type TemplateResult } from 'lit';
import { counted, type Frame, isAboutSilence, suspecting } from './frame';
import { countOf, paceOf, seconds } from './words';

/** Returns the times at which the count rose, from the curve's beginning, and where the curve ends. */
export function curveOf(frame: Frame): { times: number[]; end_ms: number } {
  const all = isAboutSilence(frame)
    ? suspecting(frame).flatMap(({ suspicion }) => suspicion?.at_ms ?? [])
    : counted(frame).map(({ at_ms }) => Math.max(at_ms, frame.from_ms));
  const start = Math.min(frame.from_ms, ...all);
  const times = all.map((at_ms) => at_ms - start).sort((a, b) => a - b);
  const isFull = times.length === frame.audience.length;
  return { times, end_ms: isFull ? (times.at(-1) ?? 0) : frame.at_ms - start };
}

export function countCard(frame: Frame): TemplateResult {
  const [[figure, words], { times, end_ms }] = [countOf(frame), curveOf(frame)];
  const { interval_ms = 1000, suspect_after_ms = 0 } = frame.rules ?? {};
  const total = Math.max(1, frame.audience.length);
  // Gossip takes fewer than log2(n) rounds, so the axis seldom has to grow.
  const usual_ms =
    Math.log2(total + 1) * interval_ms + (isAboutSilence(frame) ? suspect_after_ms : 0);
  const x = (ms: number) => ((100 * ms) / Math.max(usual_ms, end_ms)).toFixed(1);
  const steps = times.map((ms, i) => `H${x(ms)}V${(100 - (100 * (i + 1)) / total).toFixed(1)}`);
  return html`<section class="spread-count ${isAboutSilence(frame) ? 'suspects' : ''}" aria-label="Count">
    <p data-testid="count"><b>${figure}</b> ${words}</p>
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label="That count over time">
      <path class="all" d="M0 0H100" /><path d="M0 0V100H100" />
      <path class="so-far" d="M0 100${steps.join('')}H${x(end_ms)}" /></svg>
    <p><span>${paceOf(frame)}</span> <span>after ${seconds(end_ms)}</span></p></section>`;
}
