/** Shows the items in a class's cart, and its siblings. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Version } from '../../engine/types';
import type { ClassRing } from '../../state/classroom';
import { shortened, valueText } from '../../state/text';
import { GOODS, itemsOf } from './cart';

const SIBLINGS_SHOWN = 4;
const CHARS_MAX = 80;

/** Items keep their order from write to write. Typed text goes last. */
const placeOf = (item: string): number => [...GOODS, item].indexOf(item);
const byShelf = (a: string, b: string): number => placeOf(a) - placeOf(b);

export class CartPanel {
  /** Kept while the picture shows another key. */
  #newest: readonly Version[] = [];

  constructor(private readonly ring: ClassRing) {}

  template(): TemplateResult {
    this.#newest = this.ring.cartVersions() ?? this.#newest;
    const items = itemsOf(this.#newest).sort(byShelf).join(', ');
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
