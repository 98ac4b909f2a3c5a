/** Watch it: a failed history as cards, with the first wrong cart marked. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Card, Explanation } from '../../../shared/lab/explanation.ts';
import type { Fault } from '../../../shared/lab/file.ts';
import { type Edge, layOut, type Place } from '../../../shared/lab/layout.ts';
import { sign } from '../../ui/sign';

/** Rows of cards alternate with the gaps in which arrows bend. Returns a row's first grid line. */
const lineOf = (row: number): number => 2 * row + 1;

const listed = (items: readonly string[]): string => items.join(', ') || 'empty';

export function failure(name: string, explanation: Explanation, back: () => void): TemplateResult {
  const { cards, faults, wrong } = explanation;
  const layout = layOut(explanation);
  const entries = [
    ...cards.map(({ step }, i) => ({ step, item: card(explanation, i, layout.cards[i] as Place) })),
    ...faults.map(({ step, fault }, i) => ({ step, item: label(step, fault, layout.faults[i]) })),
  ].sort((one, other) => one.step - other.step);
  const partition = ([first, end]: [number, number]) =>
    html`<i class="lab-partition" .style=${`grid-row: ${lineOf(first) + 1} / ${lineOf(end)}`}></i>`;
  return html`<main class="lab-failure" aria-labelledby="lab-failure">
    <div class="lab-reason">
      <h2 id="lab-failure">${name}</h2>
      <p id="lab-reason">${wrong.sentence.replaceAll('step ', 'step\u00a0')}</p>
      <button class="go" aria-describedby="lab-reason" @click=${back}>Back to the code</button>
    </div>
    <section class="lab-history" tabindex="0" aria-label="The cart after each step">
      <p>Each card shows what your <code>items</code> returns. Arrows show what a client read.</p>
      <div class="lab-graph">${layout.partitions.map(partition)} ${layout.edges.map(arrow)}
        <ol>${entries.map(({ item }) => item)}</ol></div></section></main>`;
}

function card({ cards, wrong }: Explanation, index: number, { row, x }: Place): TemplateResult {
  const { step, title, via, parents, items } = cards[index] as Card;
  const isWrong = index === wrong.card;
  const state = isWrong ? 'lab-wrong' : index > wrong.card ? 'lab-after' : '';
  const sources = parents.map((i) => cards[i]?.step).filter((source) => source !== step);
  const origin = html`<p class="unseen">Read from step ${sources.join(' and ')}.</p>`;
  const contents = items ? listed(items) : 'items() fails';
  const expected = html`<p class="lab-expected">${sign('bad')}
    <span>Expected: <b>${listed(wrong.expected)}</b></span></p>`;
  const area = `grid-area: ${lineOf(row)} / ${x / 25} / auto / span 2`;
  return html`<li class="lab-card ${state}" .style=${area}>
    <h3><span class="lab-number">${step}</span> ${title}
      ${via ? html`<small>via ${via}</small>` : nothing}</h3>
    ${sources.length ? origin : nothing}
    <p class="lab-items ${items?.length ? '' : 'lab-empty'}">${contents}</p>
    ${isWrong ? expected : nothing}</li>`;
}

function label(step: number, fault: Fault, row = 0): TemplateResult {
  return html`<li class="lab-fault" .style=${`grid-row: ${lineOf(row)}`}>
    <span class="lab-number">${step}</span> ${faultText(fault)}</li>`;
}

function faultText(fault: Fault): unknown {
  if ('crash' in fault) return `Node ${fault.crash.node} crashes`;
  if ('restart' in fault) return `Node ${fault.restart.node} restarts`;
  if ('heal' in fault) return 'Network heals';
  const { from, to } = fault.cut;
  return html`Network partition<small>${from.join(', ')} cannot reach ${to.join(', ')}</small>`;
}

function arrow({ from, to, x }: Edge): TemplateResult[] {
  const part = (first: number, end: number, top: number, bottom: number) =>
    html`<svg class="lab-edge" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true"
      .style=${`grid-row: ${first} / ${end}`}><path d="M${top} 0V4H${bottom}V10" /></svg>`;
  const [start, end] = [lineOf(from.row) + 1, lineOf(to.row)];
  const head = html`<i class="lab-arrow" .style=${`grid-area: ${end - 1} / ${to.x / 25}`}></i>`;
  if (end === start + 1) return [part(start, end, from.x, to.x), head];
  const shaft = part(start + 1, end - 1, x, x);
  return [part(start, start + 1, from.x, x), shaft, part(end - 1, end, x, to.x), head];
}
