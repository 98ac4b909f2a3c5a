/** The row above a view of the shop, which says what cart it shows and offers the others. */

import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import type { App } from '../../state/app';
import { affectedCarts, BY_NUMBER, cartCount } from '../../state/cart-choice';
import { isShop } from '../../state/shop/scenario';

export { default as cartBarStyles } from './cart-bar.css?inline';

const OPTIONS_MAX = 1200;

/** Outside the shop, returns the view alone. `controls` stand at the end of the row. */
export function withCartBar(
  { run, ui }: Pick<App, 'run' | 'ui'>,
  key: string,
  view: TemplateResult,
  controls: unknown = nothing,
): TemplateResult {
  if (!isShop(run)) return view;
  const length = Math.min(OPTIONS_MAX, cartCount(run));
  const own = run.snap?.ops.map((op) => op.key) ?? [];
  const options = () =>
    [...new Set([...Array.from({ length }, (_, i) => `cart-${i}`), ...own, key])].map(
      (one) => html`<option value=${one} .selected=${live(one === key)}>${one}</option>`,
    );
  const choose = ({ target }: Event) => ui.select({ key: (target as HTMLSelectElement).value });
  const showNext = () => {
    const carts = [...affectedCarts(run).keys()].sort(BY_NUMBER);
    const next = carts.find((one) => BY_NUMBER(one, key) > 0) ?? carts[0];
    if (next && next !== key) ui.select({ key: next });
    else ui.say('No other cart shows an effect of the fault now.');
  };
  const next = html`<button class="btn" @click=${showNext}>Next affected cart</button>`;
  return html`<div class="cart-view"><div class="cart-bar">
      <select aria-label="Cart" @change=${choose}>${guard([length, key, `${own}`], options)}</select>
      ${run.incident ? next : nothing} <span class="cart-controls">${controls}</span></div>
    <div class="cart-body">${view}</div></div>`;
}
