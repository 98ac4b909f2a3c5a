/** The whiteboard's switch between the simulator and real nodes. Each has its own ring and data. */

import { html, type TemplateResult } from 'lit';
import { placeLink } from './header';

export { default as styles } from './engine-switch.css?inline';

const ENGINES = { whiteboard: 'Simulated', live: 'Real nodes' };

/** An engine is named by the query of its address. */
export function engineSwitch(host: HTMLElement, shown: keyof typeof ENGINES): TemplateResult {
  const choices = Object.entries(ENGINES).map(([query, label]) =>
    query === shown ? html`<b aria-current="true">${label}</b>` : placeLink(host, query, label, ''),
  );
  return html`<span class="engine-switch" role="group" aria-label="Engine">${choices}</span>`;
}
