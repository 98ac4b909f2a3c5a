/** A question about the shop on the presenter screen, with its counts and its answer. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Classroom } from '../../state/classroom';
import { tied } from '../../state/content/format';
import { sign } from '../../ui/sign';
import type { AskedQuestion } from './demonstration';

export function questionPanel(
  { poll, phase, answer }: AskedQuestion,
  room: Pick<Classroom, 'counts' | 'votes'>,
): TemplateResult {
  const choice = (text: string, i: number) => {
    const isTrue = answer?.choice === i && i >= 0;
    return html`<li class="choice ${isTrue ? 'true' : ''}"><kbd>${i + 1}</kbd><span>${text}</span>
      ${room.counts?.(i)} ${isTrue ? [sign('ok'), html`<span class="unseen">, this happened</span>`] : nothing}</li>`;
  };
  const result = html`<p data-announce><b>${answer?.reason ?? 'Running…'}</b></p>`;
  return html`<section class="class-question" aria-label="Question" tabindex="-1">
    <h2 data-announce>${tied(poll.question)}</h2>
    <ol>${poll.choices.map(choice)} ${choice('Not sure', -1)}</ol>
    ${phase === 'voting' ? room.votes?.() : result}</section>`;
}
