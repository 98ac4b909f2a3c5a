/** The demonstration's question, with its choices, any votes, its answer and the main button. */

import { html, nothing, type TemplateResult } from 'lit';
import { tied } from '../../state/content/format';
import type { RingPort } from '../../state/ring-port';
import type { Offer } from '../../state/shop/situation';
import { PATH } from '../../state/teaching';
import type { UiState } from '../../state/ui-state';
import { hasManual, MANUAL, manualLink } from '../../ui/manual';
import type { ShopPage } from '../../ui/shop/shop-page';
import { sign } from '../../ui/sign';
import { statement } from '../../ui/statement';
import type { Demonstration } from './demonstration';
import { summaryOf } from './summary';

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

const button = (offer: Offer | undefined, look: string): unknown =>
  offer ? html`<button class=${look} @click=${offer.act}>${offer.label}</button>` : nothing;

/** The main button stays one element, to keep the focus. */
export function questionPanel(
  demonstration: Demonstration,
  ring: RingPort,
  page: ShopPage,
): TemplateResult {
  const { ui } = ring;
  const { asked, offer, isBusy, reason, details, rush } = demonstration;
  const number = asked ? PATH.indexOf(asked.id) + 1 : 0;
  const summary = asked ? undefined : summaryOf(ui.teaching.question?.id, ring.situation());
  const endings = html`<p class="endings">${button(rush, 'btn')} ${page.realShop?.()}
    <button class="btn" @click=${() => ring.startOver?.().catch(ui.say)}>Start over</button></p>`;
  const result = html`<p data-testid="sentence" data-announce>${statement(reason ?? summary?.text ?? '')}</p>`;
  const main = html`<button class="go shop-action" ?data-announce=${Boolean(offer)} aria-disabled=${!offer}
    @click=${() => offer?.act()}>${offer?.label ?? 'Replaying…'}</button>`;
  return html`<section class="demonstration ${asked ? '' : 'summary'}" aria-label="Demonstration" aria-busy=${isBusy} tabindex="-1">
    <h2 data-announce>${tied(asked?.ballot.question ?? summary?.title ?? '')}</h2>
    <div class="margin">${button(details, 'quiet')}
      ${number > 0 ? html`<span class="position">${number} of ${PATH.length}</span>` : nothing}</div>
    ${asked ? choices(asked, ui) : endings}
    <div class="outcome">${asked?.phase === 'asked' ? invitation(asked.ballot.step, ui) : result}</div>
    ${asked || offer ? main : nothing}</section>`;
}
