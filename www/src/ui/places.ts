/** Links between the simulator and the live ring. Each has an address of its own. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiState } from '../state/ui-state';

/** Returns the address with this query, in the theme that the element has now. */
export function placeAddress(query: string, host: HTMLElement): string {
  const { theme = 'dark' } = host.dataset;
  return `?${query}${theme === 'dark' ? '' : `&theme=${theme}`}`;
}

/** An element in somebody else's page has no address to go to. */
export const liveLink = (ui: UiState, host: HTMLElement): TemplateResult | typeof nothing =>
  ui.isWhole ? html`<a class="quiet" href=${placeAddress('live', host)}>Live ring</a>` : nothing;
