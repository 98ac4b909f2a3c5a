/** A lesson's progress bar: a slider with one segment for each step. */

import { html, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { currentPart } from '../../state/lecture';

export function progressBar({ guide, ui }: Pick<App, 'guide' | 'ui'>): TemplateResult {
  const { traces } = guide;
  const at = guide.jumpTarget ?? guide.at;
  const { first = 1, last = guide.steps.length } = currentPart({ guide, ui }) ?? {};
  const steps = [...guide.steps.keys()].slice(Math.min(first - 1, at), Math.max(last, at + 1));
  const jump = (to: number) => steps.includes(to) && ui.guard(guide.jump(to));
  const position = steps.indexOf(at) + 1;
  const press = (event: KeyboardEvent) => {
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: steps[0], End: steps.at(-1) }[
      event.key
    ];
    if (to === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    jump(to);
  };
  // A click must not take the focus, or a lecturer's arrow keys would jump over questions.
  const keepFocus = (event: Event) => event.preventDefault();
  const segment = (i: number) => {
    const { end_ms, isUnread, ending } = traces[i] ?? {};
    const isRead = typeof end_ms === 'number' && !isUnread && ending !== 'skipped';
    return html`<i class=${i === at ? 'cur' : isRead ? 'done' : ''} title="Step ${i + 1}"
      @click=${() => jump(i)}></i>`;
  };
  return html`<div class="bars" role="slider" tabindex="0" aria-label="Step" aria-valuemin="1"
    aria-valuemax=${steps.length} aria-valuenow=${position} aria-valuetext="${position} of ${steps.length}"
    @keydown=${press} @mousedown=${keepFocus}>${steps.map(segment)}</div>`;
}
