/** Shows two versions side by side, with the entries in which each is ahead. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Comparison } from './story';

export function comparisonCards(
  comparison: Comparison | undefined,
): TemplateResult | typeof nothing {
  if (!comparison) return nothing;
  const card = ({ value, entries, dot, unseen }: Comparison['rows'][number]) =>
    html`<li><b>${value}</b> <span translate="no">${entries.map(({ text, isAhead }) =>
      isAhead && !dot
        ? html`<mark>${text}<span class="unseen"> (ahead)</span></mark> `
        : html`<span>${text}</span> `,
    )}</span>
      ${dot ? html`<p>dot <mark translate="no">${dot}</mark>, has not seen <span translate="no">${unseen}</span></p>` : nothing}</li>`;
  return html`<section class="compared-versions" aria-label=${comparison.title}>
    <h3>${comparison.title}</h3><ul>${comparison.rows.map(card)}</ul></section>`;
}
