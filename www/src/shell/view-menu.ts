/** Explore's menu of views and tools. Its button names the one on the stage. */

import { html, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { Ring } from '../engine/types';
import type { UiState } from '../state/ui-state';
import { close, closeOnBlur, keys } from '../ui/dropdown';
import type { ViewRow } from '../ui/view';
import { VIEWS } from './views';

const OFFERED = VIEWS.filter((row) => !row.isForLessons && !row.opensFor);
/** The number of views above the fold: those that a class needs first. */
const UNFOLDED = 6;

/** The stylesheet hides the entries after a collapsed button. The menu itself stays open. */
function toggleFold(event: Event): void {
  const button = event.currentTarget as Element;
  button.ariaExpanded = String(button.ariaExpanded === 'false');
  event.stopPropagation();
}

export function viewMenu(ui: UiState, shown: ViewRow, ring?: Ring): TemplateResult {
  const item = (row: ViewRow) => html`<button aria-current=${row === shown}
    @click=${() => ui.showView(row.id)}><b>${row.name}</b> <span>${row.title}</span></button>`;
  const rows = OFFERED.filter(({ appliesTo }) => !appliesTo || (ring && appliesTo(ring)));
  const folded = rows.slice(UNFOLDED);
  const fold = html`<button class="quiet view-fold" aria-expanded=${folded.includes(shown)}
    @click=${toggleFold}>More views<i class="caret"></i></button>`;
  // The shop's screen has no word to spare.
  const labelLook = ui.place.subject.kind === 'shop' ? 'unseen' : 'k';
  return html`<details class="views" @focusout=${closeOnBlur} @keydown=${keys}>
    <summary class="quiet"><span class=${labelLook}>View:</span> <b>${shown.name}</b><i class="caret"></i
      ></summary>
    <div class="view-list" tabindex="-1" @click=${close}
      ><div>${rows.slice(0, UNFOLDED).map(item)}</div
      ><div>${keyed(shown, fold)}${folded.map(item)}</div></div>
  </details>`;
}
