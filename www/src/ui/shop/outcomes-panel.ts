/** The panel that shows what clients got for their requests. */

import { html, nothing, type TemplateResult } from 'lit';
import type { ExampleKind } from '../../state/shop/stories';
import { figure } from '../../state/text';
import { colourOf, markIcon } from '../marks';
import { markOfOutcome, type OutcomeMark } from './outcome-marks';
import type { KeyFigure, OutcomeRow, OutcomeWords } from './outcomes-words';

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
  count
    ? html`<i class=${colourOf(markOfOutcome(mark))} .style=${`flex-grow:${count}`}></i>`
    : nothing;

const labelled = (mark: OutcomeMark, value: string, text: string): TemplateResult =>
  html`${markIcon(markOfOutcome(mark))}
    <b translate="no">${value}</b> <span>${text}</span>`;

function counts(words: OutcomeWords, examples: Examples): TemplateResult {
  const row = ({ mark, count, text }: OutcomeRow) =>
    html`<li class=${count ? '' : 'is-zero'} data-outcome=${mark}
      >${opener(examples, mark, count, labelled(mark, figure(count), text))}</li>`;
  const afterLoss = opener(
    examples,
    'after_loss',
    words.readsAfterLoss,
    html`<span>${words.afterLoss}</span>`,
  );
  return html`<div class="outcome-counts"><p class="period">${words.summary}</p>
    <div class="outcome-bar" aria-hidden="true">${words.reads.map(segment)}</div>
    <ul aria-label="What the reads returned">${words.reads.map(row)}</ul>
    ${words.afterLoss ? html`<div class="after-loss">${afterLoss}</div>` : nothing}
    <ul class="costs">${words.others.map(row)}</ul>
    <div>${words.notes.map((line) => html`<p>${line}</p>`)}</div></div>`;
}

function keyFigures(words: OutcomeWords, examples: Examples, action: unknown): TemplateResult {
  const row = ({ mark, value, text, example }: KeyFigure) => {
    const content = labelled(mark, value, text);
    return html`<li data-figure=${mark}>${
      example ? opener(examples, example.kind, example.count, content) : html`<div>${content}</div>`
    }</li>`;
  };
  const isListed = words.figures.some(
    ({ example }) => example?.count && example.kind === examples.shown,
  );
  return html`<p class="period">${words.period}</p>
    <ul class="key-figures">${words.figures.map(row)}</ul>
    <div class="card-end">${action}<details><summary>Counts</summary>
      ${counts(words, isListed ? { ...examples, list: nothing } : examples)}
      ${words.remark ? html`<p class="remark">${words.remark}</p>` : nothing}</details></div>`;
}

export function outcomesPanel(
  words: OutcomeWords,
  examples: Examples,
  action: unknown = nothing,
): TemplateResult {
  return html`<div class="outcomes" role="group" aria-label=${words.title}>
    <h2>${words.title}</h2>
    ${words.figures.length > 0 ? keyFigures(words, examples, action) : counts(words, examples)}</div>`;
}
