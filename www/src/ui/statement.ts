/** Renders a caption that changes while a run goes on, so that a browser can translate it. */

import { html, type TemplateResult } from 'lit';

export const sentencesOf = (text: string): string[] => text.match(/\S.*?(?:[.?](?=\s)|$)/g) ?? [];

/**
 * A running count follows a colon, as in "Hints left: 12." It is kept from the translator, which
 * would otherwise restart on the whole caption at each change.
 */
export function statement(text: string, draw = (part: string): unknown => part): TemplateResult[] {
  return sentencesOf(text).map((sentence) => {
    const [, label, counts] = /^(.*?:) (\d.*)$/.exec(sentence) ?? [];
    return counts
      ? html`<span>${draw(label ?? '')}</span> <span translate="no">${draw(counts)}</span> `
      : html`<span>${draw(sentence)}</span> `;
  });
}
