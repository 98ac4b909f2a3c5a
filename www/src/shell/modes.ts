/** Explore's links to the other modes: Learn, Compare, Futures, a class and the live ring. */

import { html, nothing, type TemplateResult } from 'lit';
import { askForCode } from '../features/classroom/entry';
import { canLearn } from '../state/layout';
import { liveLink } from '../ui/places';
import type { Parts } from './parts';

export function modes(parts: Parts): TemplateResult | typeof nothing {
  const { app, door } = parts;
  if (!canLearn(app)) return nothing;
  const items: [string, (event: Event) => void][] = [
    ['Compare two runs', () => app.ui.showView('compare')],
    ['Possible futures', () => app.ui.showView('futures')],
    ['Break it', () => app.ui.showView('search')],
    ['Puzzles', () => app.ui.showView('puzzles')],
  ];
  if (app.ui.isWhole) {
    items.push(['Teach a class', () => app.ui.emit('class')]);
    items.push(['Join a class', askForCode(app)]);
  }
  return html`<div class="modes">
    <details @focusout=${closeOnBlur} @keydown=${closeOnEscape}>
      <summary class="quiet">Tools<i class="caret"></i></summary>
      <div tabindex="-1" @click=${close}>
        ${items.map(([name, open]) => html`<button class="quiet" @click=${open}>${name}</button>`)}
        ${liveLink(app.ui, parts.host)}
      </div>
    </details>
    <button class="quiet switch" ?disabled=${door.writing !== null}
      @click=${() => parts.switchLayout('learn')}>Learn</button>
    ${liveLink(app.ui, parts.host)}
  </div>`;
}

function close(event: Event): void {
  const menu = (event.currentTarget as Element).closest('details');
  menu?.querySelector('summary')?.focus();
  menu?.removeAttribute('open');
}

function closeOnBlur(event: FocusEvent): void {
  const menu = event.currentTarget as HTMLDetailsElement;
  if (!menu.contains(event.relatedTarget as Node | null)) menu.open = false;
}

function closeOnEscape(event: KeyboardEvent): void {
  if (event.key !== 'Escape' || !(event.currentTarget as HTMLDetailsElement).open) return;
  event.preventDefault();
  close(event);
}
