/** The demonstration's question, with its choices, any votes, its answer and the main button. */

import { html, nothing, type TemplateResult } from 'lit';
import { tied } from '../../state/content/format';
import type { UiState } from '../../state/ui-state';
import { hasManual, MANUAL, manualLink } from '../../ui/manual';
import type { ShopRing } from '../../ui/shop-ring';
import { sign } from '../../ui/sign';
import { statement } from '../../ui/statement';
import type { Demonstration } from './demonstration';
import { MAIN_QUESTIONS } from './questions';

const CONCLUSION = 'Dynamo keeps accepting writes through failures, and pays with stale reads.';

function choices(
  { ballot, answer }: NonNullable<Demonstration['asked']>,
  { room }: UiState,
): TemplateResult {
  const choice = (text: string, i: number) => {
    const isTrue = answer?.choice === i && i >= 0;
    return html`<li class="choice ${isTrue ? 'true' : ''}"><kbd>${i + 1}</kbd><span>${text}</span>
      ${room?.counts?.(i)} ${isTrue ? [sign('ok'), html`<span class="unseen">, this happened</span>`] : nothing}</li>`;
  };
  return html`<ol>${ballot.choices.map(choice)} ${room ? choice('Not sure', -1) : nothing}</ol>`;
}

function invitation(step: number, ui: UiState): unknown {
  if (ui.room || step > 1) return ui.room?.votes?.();
  const notes = hasManual(ui)
    ? manualLink(`${MANUAL}demonstration.html`, 'Teacher’s notes')
    : nothing;
  return html`<p class="aside">Continue with a clicker or Page Down. ${notes}</p>`;
}

/** `sentence` is what the shop says of the run. The main button stays one element, to keep the focus. */
export function questionPanel(
  demonstration: Demonstration,
  ring: ShopRing,
  ui: UiState,
  sentence: string,
): TemplateResult {
  const { asked, offer, isBusy } = demonstration;
  const step = asked?.ballot.step ?? Infinity;
  const endings = html`<p class="endings">That is the end.
    ${ring.can.otherShop?.()} <button class="btn" @click=${ring.startOver}>Start over</button></p>`;
  const result = html`<p data-testid="sentence" data-announce="running"
    >${statement(asked?.answer?.reason ?? sentence)}</p>`;
  // The second click of a double click would skip a step.
  const press = ({ detail }: MouseEvent) => detail > 1 || offer?.act();
  const main = html`<button class="go shop-action" ?data-announce=${Boolean(offer)} aria-disabled=${!offer}
    @click=${press}>${offer?.label ?? 'Replaying…'}</button>`;
  return html`<section class="demonstration" aria-label="Demonstration" aria-busy=${isBusy} tabindex="-1">
    <h2 data-announce>${tied(asked?.ballot.question ?? CONCLUSION)}</h2>
    ${step <= MAIN_QUESTIONS ? html`<span class="position">${step} of ${MAIN_QUESTIONS}</span>` : nothing}
    ${asked ? choices(asked, ui) : endings}
    <div class="outcome">${asked && (asked.phase === 'asked' ? invitation(step, ui) : result)}</div>
    ${asked || offer ? main : nothing}</section>`;
}
