/** The panel that shows what clients got for their requests. */

import { html, nothing, type TemplateResult } from 'lit';
import type { ExampleKind } from '../state/stories';
import { figure } from '../state/text';
import { drawOutcome } from './outcome-marks';
import type { OutcomeRow, OutcomeWords } from './outcomes-words';

/** What a click on a count does. */
export interface Examples {
  shown?: ExampleKind;
  show(kind: ExampleKind, count: number): void;
  /** Appears below the count that is shown. */
  list?: unknown;
}

function opener(
  examples: Examples,
  kind: ExampleKind,
  count: number,
  content: unknown,
): TemplateResult {
  const isShown = examples.shown === kind;
  if (count === 0) return html`<div>${content}</div>`;
  return html`<button title="Show an example" aria-pressed=${isShown}
    @click=${() => examples.show(kind, count)}>${content}</button>${isShown ? examples.list : nothing}`;
}

const segment = ({ mark, count }: OutcomeRow): TemplateResult | typeof nothing =>
  count ? html`<i class="saw-${mark}" .style=${`flex-grow:${count}`}></i>` : nothing;

export function outcomesPanel(
  words: OutcomeWords,
  examples: Examples,
  action: unknown = nothing,
): TemplateResult {
  const row = ({ mark, count, text }: OutcomeRow) => {
    const content = html`<svg viewBox="-8 -8 16 16" aria-hidden="true">${drawOutcome(mark)}</svg>
      <b>${figure(count)}</b> <span>${text}</span>`;
    return html`<li class=${count ? '' : 'is-zero'} data-outcome=${mark}>${opener(examples, mark, count, content)}</li>`;
  };
  const afterLoss = opener(
    examples,
    'after_loss',
    words.readsAfterLoss,
    html`<span>${words.afterLoss}</span>`,
  );
  return html`<div class="outcomes" role="group" aria-label=${words.title}>
    <h2>${words.title}</h2>
    <p class="period">${words.summary}</p>
    <div class="outcome-bar" aria-hidden="true">${words.reads.map(segment)}</div>
    <ul aria-label="What the reads returned">${words.reads.map(row)}</ul>
    ${words.afterLoss ? html`<div class="after-loss">${afterLoss}</div>` : nothing}
    <ul class="costs">${words.others.map(row)}</ul>
    <div class="latencies">${words.latencies.map((line) => html`<p>${line}</p>`)}</div>
    ${action}</div>`;
}
