/** Shows the items in a class's cart, and its siblings. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Version } from '../../engine/types';
import { CART } from '../../state/content/scenarios';
import type { RunView } from '../../state/run-store';
import { shortened, valueText } from '../../state/text';
import { itemsOf } from './cart';

const SIBLINGS_SHOWN = 4;
const CHARS_MAX = 80;

export class CartPanel {
  /** Kept while the picture shows another key. */
  #newest: readonly Version[] = [];

  constructor(private readonly run: RunView) {}

  template(): TemplateResult {
    const view = this.run.snap?.key;
    if (view?.key === CART) this.#newest = view.alive;
    const items = itemsOf(this.#newest).join(', ');
    return html`<section class="class-cart" aria-label="Cart">
      <p>In the cart: <b>${shortened(items, CHARS_MAX) || 'nothing'}</b></p>
      ${this.#newest.length > 1 ? siblings(this.#newest) : nothing}</section>`;
  }
}

function siblings(versions: readonly Version[]): TemplateResult {
  const more = versions.length - SIBLINGS_SHOWN;
  const row = ({ value }: Version) => html`<li>${shortened(valueText(value), CHARS_MAX)}</li>`;
  return html`<p>It is the union of ${versions.length} siblings:</p>
    <ul aria-label="Siblings">${versions.slice(0, SIBLINGS_SHOWN).map(row)}
      ${more > 0 ? html`<li>and ${more} more</li>` : nothing}</ul>`;
}
