/** The controls for the shop's traffic and for its number of nodes. */

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { obstacleTo } from '../../state/obstacles';
import type { RingPort } from '../../state/ring-port';
import { RUSH } from '../../state/shop/scenario';
import type { ShopSituation } from '../../state/shop/situation';
import { shoppersOf } from '../../state/shop/traffic';
import type { ShopPage } from '../../ui/shop/shop-page';
import { growth, type Scaling, shrinkage } from './scaling';

/** The slider's stops, in requests a second. */
const RATES = [0, 30, RUSH / 4, RUSH / 2, RUSH * 0.75, RUSH, RUSH * 1.5, RUSH * 2];

function rateText(rate: number): string {
  if (rate === 0) return 'none';
  return rate === RUSH ? `holiday rush, ${rate}/s` : `${rate} requests/s`;
}

export class CapacityControls {
  /** The rate under the slider's thumb, until the ring has it. */
  #pending: number | undefined;
  /** Each click plans on the result of the previous one. */
  #isScaling = false;

  constructor(
    private readonly ring: RingPort,
    private readonly page: ShopPage,
  ) {}

  template(situation: ShopSituation): TemplateResult {
    const buttons = [growth, shrinkage].map((plan) => this.#button(plan(situation)));
    return html`${this.ring.can.setTraffic ? this.#slider(situation) : nothing}
      <div class="button-row scaling">${buttons}</div>`;
  }

  #slider({ actions }: ShopSituation): TemplateResult {
    const rate = this.#pending ?? shoppersOf(actions)?.requests_per_second ?? 0;
    const stop = RATES.findLastIndex((one) => one <= rate);
    return html`<div class="traffic"><b>Traffic</b> <span>${rateText(rate)}</span>
      <input type="range" aria-label="Traffic" aria-valuetext=${rateText(rate)} min="0"
        max=${RATES.length - 1} .value=${live(String(stop))}
        @input=${this.#preview} @change=${this.#commit} @blur=${this.#discard} />
      <span class="rush-mark" aria-hidden="true" .style=${`--at:${RATES.indexOf(RUSH) / (RATES.length - 1)}`}
        >rush</span></div>`;
  }

  #button({ label, commands, ...plan }: Scaling): TemplateResult {
    const obstacle = obstacleTo(this.ring, commands) || plan.obstacle;
    const press = async () => {
      if (obstacle) return this.page.say(obstacle);
      if (this.#isScaling) return;
      this.#isScaling = true;
      await this.ring.act(commands);
      this.#isScaling = false;
    };
    return html`<button class="btn" data-once aria-disabled=${obstacle !== ''} @click=${press}>${label}</button>`;
  }

  #preview = ({ target }: Event): void => {
    this.#pending = RATES[(target as HTMLInputElement).valueAsNumber];
    this.page.changed();
  };

  /** A drag that returns to its start fires no change. */
  #discard = (): void => {
    this.#pending = undefined;
  };

  #commit = async (): Promise<void> => {
    const rate = this.#pending;
    if (rate === undefined) return;
    await this.ring.act([{ traffic: { requests_per_second: rate } }]);
    if (this.#pending === rate) this.#pending = undefined;
    this.page.changed();
  };
}
