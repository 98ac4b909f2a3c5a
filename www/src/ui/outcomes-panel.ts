/** The panel that shows what clients got for their requests. */

import { html, nothing, type TemplateResult } from 'lit';
import { figure } from '../state/text';
import { drawOutcome } from './outcome-marks';
import type { OutcomeRow, OutcomeWords } from './outcomes-words';

const row = ({ mark, count, text }: OutcomeRow): TemplateResult =>
  html`<li class=${count ? '' : 'is-zero'} data-outcome=${mark}>
    <svg viewBox="-8 -8 16 16" aria-hidden="true">${drawOutcome(mark)}</svg>
    <b>${figure(count)}</b> <span>${text}</span></li>`;

const segment = ({ mark, count }: OutcomeRow): TemplateResult | typeof nothing =>
  count ? html`<i class="saw-${mark}" .style=${`flex-grow:${count}`}></i>` : nothing;

export function outcomesPanel(words: OutcomeWords, action: unknown = nothing): TemplateResult {
  return html`<div class="outcomes" role="group" aria-label=${words.title}>
    <h2>${words.title}</h2>
    <p class="period">${words.summary}</p>
    <div class="outcome-bar" aria-hidden="true">${words.reads.map(segment)}</div>
    <ul aria-label="What the reads returned">${words.reads.map(row)}</ul>
    ${words.afterLoss ? html`<p>${words.afterLoss}</p>` : nothing}
    <ul class="costs">${words.others.map(row)}</ul>
    <div class="latencies">${words.latencies.map((line) => html`<p>${line}</p>`)}</div>
    ${action}</div>`;
}
