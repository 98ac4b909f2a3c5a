/** The header of every place, on both engines. */

import { html, nothing, type TemplateResult } from 'lit';
import { handOver } from '../state/tab-memory';
import { themeMenu, themeSettings } from './theme-menu';

export interface Header {
  host: HTMLElement;
  title?: string;
  /** What stands between the title and the links. */
  middle: unknown;
  /** The links to the three places, and to whatever else the place offers. */
  links: unknown;
  toggleKeys(): void;
  /** Further classes. */
  look?: string;
}

export function header({
  host,
  title,
  middle,
  links,
  toggleKeys,
  look = '',
}: Header): TemplateResult {
  return html`<header class="masthead ${look}"><h1>${title ?? 'Dynamo Playground'}</h1>
    ${middle}
    <nav class="links" aria-label="Places">${links} ${themeMenu(host)}
      <button class="icon" aria-label="Keyboard shortcuts" title="Keyboard shortcuts"
        @click=${toggleKeys}>?</button></nav></header>`;
}

/** Returns a link to a place, in the theme that the element has now. */
export const placeLink = (
  host: HTMLElement,
  query: string,
  name: unknown,
  look = 'quiet',
): TemplateResult =>
  html`<a class=${look} href=${placeAddress(query, host)}
    @click=${() => handOver(placeAddress(query, host))}>${name}</a>`;

/** Returns the address with this query. It names a theme that the next page would not find itself. */
export function placeAddress(query: string, host: HTMLElement): string {
  const theme = themeSettings.get(host)?.override;
  return `?${query}${theme ? `&theme=${theme}` : ''}`;
}

/** As `placeAddress`, for a new window. That is in no frame, so it must be told a frame's theme. */
export const windowAddress = (query: string, host: HTMLElement): string =>
  parent === window ? placeAddress(query, host) : `?${query}&theme=${host.dataset.theme}`;

export const current = (isCurrent: boolean): 'page' | typeof nothing =>
  isCurrent ? 'page' : nothing;

/** The content of the button that shows N, R and W, followed by `modes`. */
export function quorumSettings(
  ring: Record<'n' | 'r' | 'w', number> | undefined,
  modes: string,
): TemplateResult {
  const one = (name: 'n' | 'r' | 'w') =>
    html`<span translate="no" class="k">${name.toUpperCase()}</span> <b>${ring?.[name] ?? ''}</b> `;
  return html`<span class="unseen">Settings: </span>${one('n')}${one('r')}${one('w')}<em>${modes}</em>`;
}
