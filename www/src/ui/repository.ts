/** Links to the repository that the site was built from, if the build was given one. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiState } from '../state/ui-state';

/** The build names it in the document's head. An embed and the single file have none. */
export function repositoryOf(ui: UiState): string | undefined {
  if (!ui.isWhole) return undefined;
  return document.querySelector<HTMLLinkElement>('link#repository')?.href;
}

/** Sends no Referer, which could carry the page's query. Opens a tab, as GitHub refuses frames. */
export function repositoryLink(href: string, text: string): TemplateResult {
  return html`<a href=${href} rel="noreferrer" target="_blank">${text}</a>`;
}

export function sourceLink(ui: UiState): TemplateResult | typeof nothing {
  const repository = repositoryOf(ui);
  return repository ? repositoryLink(repository, 'Source') : nothing;
}
