/** Explore's menu of views and tools. Its button names the one on the stage. */

import { html, type TemplateResult } from 'lit';
import type { Ring } from '../engine/types';
import type { UiState } from '../state/ui-state';
import { close, closeOnBlur, keys } from '../ui/dropdown';
import type { ViewRow } from '../ui/view';
import { VIEWS } from './views';

const OFFERED = VIEWS.filter((row) => !row.isForLessons && !row.opensFor);

export function viewMenu(ui: UiState, shown: ViewRow, ring?: Ring): TemplateResult {
  const item = (row: ViewRow) => html`<button aria-current=${row === shown}
    @click=${() => ui.showView(row.id)}><b>${row.name}</b> <span>${row.title}</span></button>`;
  const group = (name: string, rows: ViewRow[]) =>
    html`<div role="group" aria-label=${name}>${rows.map(item)}</div>`;
  const tools = OFFERED.filter((row) => row.isAskedFor);
  const views = OFFERED.filter(
    ({ isAskedFor, appliesTo }) => !isAskedFor && (!appliesTo || (ring && appliesTo(ring))),
  );
  // The shop's screen has no word to spare.
  const labelLook = ui.place.subject.kind === 'shop' ? 'unseen' : 'k';
  return html`<details class="views" @focusout=${closeOnBlur} @keydown=${keys}>
    <summary class="quiet"><span class=${labelLook}>View:</span> <b>${shown.name}</b><i class="caret"></i
      ></summary>
    <div class="view-list" tabindex="-1" @click=${close}
      >${group('Views', views)}${group('Tools', tools)}</div>
  </details>`;
}
