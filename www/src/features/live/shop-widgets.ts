/** The parts that a live ring gives to the shop's screen: its health, outcomes and traffic. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Outcomes } from '../../engine/types';
import type { Commands } from '../../live/acting/commands';
import type { Shoppers } from '../../live/acting/shoppers';
import { CARTS } from '../../live/observing/carts';
import type { LiveExample } from '../../live/observing/examples';
import type { LiveRing } from '../../live/ring';
import type { Offer, Situation } from '../../state/shop/situation';
import { hasManual } from '../../ui/manual';
import type { PanelContent } from '../../ui/shop/health-panel';
import { incidentSteps } from '../../ui/shop/incident-steps';
import { type Examples, outcomesPanel } from '../../ui/shop/outcomes-panel';
import { busyCartsRemark, outcomeWords, periodOf } from '../../ui/shop/outcomes-words';
import { countdowns } from './countdowns';
import { showCart } from './narration';
import { problems } from './problems';
import { transportTable } from './transport-table';

/** Returns what the health panel shows on either screen. */
export function healthOf(
  ring: LiveRing,
  situation: Situation,
  offers: readonly Offer[],
  pictures: PanelContent['pictures'] = {},
): PanelContent {
  const { ui, run, key, isShop } = ring;
  return {
    situation,
    offers,
    steps: incidentSteps(situation, run.snap?.news ?? null),
    pictures,
    showKey: (key) => ui.guard(ring.show(key)),
    selectedKey: key,
    isCompact: !isShop,
  };
}

function examplesOf(ring: LiveRing): Examples {
  const [{ examples }, { ui }] = [ring.outcomes, ring];
  const item = ({ key, text }: LiveExample) =>
    html`<li><button class="link" @click=${() => ui.guard(ring.show(key))}>${key}</button> ${text}</li>`;
  return {
    shown: examples.shown?.kind,
    list: html`<ol class="examples" aria-label="Recent examples">${examples.shown?.examples.map(item)}</ol>`,
    show(kind) {
      examples.toggle(kind);
      ui.changed();
    },
  };
}

/** Keeps a slow device from being taken for a weakness of the design. Returns '' if it was not slow. */
export function slowDeviceText({ rate, throttle }: Shoppers, outcomes: Outcomes): string {
  if (rate > 0 && throttle.isLowered)
    return `This device is too busy. Traffic is lowered to ${rate} requests/s.`;
  const mayHaveFailed = throttle.loweredAt > outcomes.from_ms && outcomes.changes.failed > 0;
  return mayHaveFailed ? 'This device was too busy, which can fail requests.' : '';
}

export function outcomesOf(ring: LiveRing, situation: Situation, footer: unknown): TemplateResult {
  const [{ outcomes }, { shoppers }] = [situation.report, ring];
  const slow = slowDeviceText(shoppers, outcomes);
  const shop = { carts: CARTS, requests_per_second: shoppers.throttle.rate };
  // There is room for one remark.
  const remark = slow ? '' : busyCartsRemark([shop], [outcomes]);
  const words = { ...outcomeWords(outcomes, periodOf(situation), true), remark };
  return html`${outcomesPanel(words, examplesOf(ring), footer)}
    ${slow ? html`<p class="problem" data-announce="running">${slow}</p>` : nothing}`;
}

export function activity(ring: LiveRing, commands: Commands): TemplateResult {
  const open = () => ring.ui.guard(showCart(ring));
  // A visitor who has come from the whiteboard finds the way back.
  const back = html`<button class="btn" @click=${open}>Back to the whiteboard</button>`;
  return html`${problems(ring, commands)} ${countdowns(ring, commands)}
    ${transportTable(ring.transports.rates(), hasManual(ring.ui))} ${ring.visit.isShop ? nothing : back}`;
}
