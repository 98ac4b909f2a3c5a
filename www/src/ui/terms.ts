/** Renders the text of a lesson or story. A marked term is a button that opens its definition. */

import { html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import { TERM, tied } from '../state/content/format';
import { type Entry, entryOf, glossaryLink } from '../state/content/glossary';
import type { UiState } from '../state/ui-state';
import { hasManual, manualLink } from './manual';
import { reveal } from './reveal';

/** Each element on a page has at most one open definition. */
const opened = new WeakMap<UiState, { text: string; entry: Entry }>();

const show = (element?: Element): void => void requestAnimationFrame(() => reveal(element));

/** `after` follows the text on its line, before any definition. `draw` renders what is no term. */
export function withTerms(
  ui: UiState,
  text: string,
  after: unknown = nothing,
  draw = (part: string): unknown => part,
): TemplateResult {
  const current = opened.get(ui);
  const open = current?.text === text ? current.entry : undefined;
  const term = (name: string, shown: string) => {
    const entry = entryOf(name);
    if (!entry) return shown;
    const toggle = () => {
      if (entry === open) opened.delete(ui);
      else opened.set(ui, { text, entry });
      ui.changed();
    };
    const press = (event: KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      toggle();
    };
    // A real button cannot wrap across lines, and lets a line break before the next full stop.
    return html`<span class="term" role="button" tabindex="0" aria-expanded=${entry === open}
      @click=${toggle} @keydown=${press}>${shown}</span>`;
  };
  // Splitting yields the plain text, the term and its shown text, in turns.
  const parts = text.split(TERM);
  const rendered = parts.map((part = '', i) => {
    if (i % 3 === 0) return draw(tied(part));
    return i % 3 === 1 ? term(part, parts[i + 1] ?? part) : nothing;
  });
  return html`${rendered}${after}${open ? definition(ui, open) : nothing}`;
}

function definition(ui: UiState, entry: Entry): TemplateResult {
  const link = hasManual(ui) ? manualLink(glossaryLink(entry), 'Glossary') : nothing;
  return html`<span class="definition" role="note" ${ref(show)}><dfn>${entry.term}</dfn>:
    ${entry.definition} ${link}</span>`;
}
