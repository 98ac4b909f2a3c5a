/** A lesson's progress bar: a slider with one segment for each step, which its screens fill. */

import { html, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { screensOf } from '../../state/content/screens';
import { routeOf } from '../../state/lecture';

export function progressBar({ guide, ui }: Pick<App, 'guide' | 'ui'>): TemplateResult {
  const { traces } = guide;
  const at = guide.jumpTarget ?? guide.at;
  const route = routeOf({ guide, ui }) ?? screensOf;
  const steps = guide.steps.flatMap((step, i) => (route(step, i).length > 0 ? i : []));
  const jump = (to: number) => to !== at && ui.guard(guide.jump(to, route));
  const position = steps.indexOf(at) + 1;
  const screens = guide.step ? route(guide.step, guide.at) : [];
  const part = `--read:${(100 * (screens.indexOf(guide.screen) + 1)) / screens.length}%`;
  const press = (event: KeyboardEvent) => {
    const to = {
      ArrowLeft: steps[position - 2] ?? at,
      ArrowRight: steps[position] ?? at,
      Home: steps[0],
      End: steps.at(-1),
    }[event.key];
    if (to === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    jump(to);
  };
  // A click must not take the focus, or a lecturer's arrow keys would jump over questions.
  const keepFocus = (event: Event) => event.preventDefault();
  const segment = (i: number) => {
    const { end_ms, isUnread, ending } = traces[i] ?? {};
    const isRead = typeof end_ms === 'number' && !isUnread && ending !== 'skipped';
    return html`<i class=${i === at ? 'cur' : isRead ? 'done' : ''} title="Step ${i + 1}" .style=${part}
      @click=${() => jump(i)}></i>`;
  };
  return html`<div class="bars" role="slider" tabindex="0" aria-label="Step" aria-valuemin="1"
    aria-valuemax=${steps.length} aria-valuenow=${position} aria-valuetext="${position} of ${steps.length}"
    @keydown=${press} @mousedown=${keepFocus}>${steps.map(segment)}</div>`;
}
