/** The key of a drawing: it names and counts the marks that the drawing has now. */

import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import { figure } from '../state/text';
import { MARKS, type Mark, markIcon } from './marks';

export interface KeyEntry {
  marks: [Mark, ...Mark[]];
  /** Drawn instead of the marks, if these look different from one ring to another. */
  icons?: TemplateResult[];
  count?: number;
  /** By default, the name of the first mark. */
  text?: string;
  /** Says more about the same nodes, with a mark of its own. */
  further?: KeyEntry;
  action?: { title: string; act(): void };
}

/** A drawing that needs more entries shows too much. The shop's faint gossip may add one. */
export const ENTRIES_MAX = 5;

function contentOf({ marks, icons, count, text = MARKS[marks[0]].name }: KeyEntry): TemplateResult {
  return html`${icons ?? guard(marks, () => marks.map(markIcon))}
    ${count === undefined ? nothing : html`<b translate="no">${figure(count)}</b>`} <span>${text}</span>`;
}

function entry(one: KeyEntry): TemplateResult {
  const { marks, action, further } = one;
  const content = contentOf(one);
  return html`<li data-entry=${marks[0]}>${
    action ? html`<button title=${action.title} @click=${action.act}>${content}</button>` : content
  }${further ? html`<span class="further" data-entry=${further.marks[0]}>${contentOf(further)}</span>` : nothing}</li>`;
}

export const markKey = (entries: readonly KeyEntry[]): TemplateResult =>
  html`<ul class="mark-key" aria-label="Marks on the ring">${repeat(entries, ({ marks }) => marks[0], entry)}</ul>`;
