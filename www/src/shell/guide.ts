/** The guide's place in the page: a lesson or a story, or what to watch for in a run. */

import { html, nothing, type TemplateResult } from 'lit';
import { checksBox } from '../features/checks/checks';
import { guidePanel, wayIn } from '../features/lessons/panel';
import type { WithSpeaker } from '../features/lessons/speaker';
import type { App } from '../state/app';
import { lineOf } from '../state/guide/todo';
import { seconds } from '../state/text';
import { sign } from '../ui/sign';
import { expectationsOf } from './expected';

export function guide(app: App & WithSpeaker, name: string, withChecks: boolean): TemplateResult {
  if (!app.run.snap) return html``;
  const { isLesson, isOpen, isList } = app.guide;
  // A lesson asks what will happen: what is known beforehand stays away from it.
  return html`${isLesson || (isOpen && isList) ? guidePanel(app) : watched(app, name)}
    ${wayIn(app)}
    ${withChecks && !isLesson ? checksBox(app) : nothing}`;
}

/** A run that goes by itself: what to watch for, more about it, and what is expected of it. */
function watched(app: App, name: string): TemplateResult {
  const { title = '', note } = app.run.source;
  // Without the menu's short name the sentence is all there is.
  const head = title && name !== title ? name : 'What to watch for';
  return html`<div><h2>${head}</h2><p>${title || 'This scenario has no title.'}</p></div>
    ${note ? html`<p>${note}</p>` : nothing}
    ${expected(app)}`;
}

/** What the scenario asks of its run; each line leads to the moment at which it was asked. */
function expected(app: App): TemplateResult | typeof nothing {
  const asked = app.run.snap?.state.expects ?? [];
  if (!asked.length) return nothing;
  const told = expectationsOf(app.run.kept);
  const go = (ms: number) => void app.playback.seek(ms).catch(app.ui.say);
  return html`<section><h3>Expectations</h3>
    <ul class="expects" aria-label="Expectations">${asked.map(
      ({ at_ms, ok, why }, i) => html`<li>${sign(ok ? 'ok' : 'bad')}<span
        ><button class="link" title="Go to this moment" @click=${() => go(at_ms)}
          >${seconds(at_ms)} s</button><span class="unseen">, ${ok ? 'met' : 'not met'}</span>
        ${(told[i] ?? [why]).map((text) => html`<small>${text}</small>`)}${
          ok ? nothing : html`<small>Not met: ${why}.</small>`
        }</span></li>`,
    )}</ul></section>`;
}

/** The one line of a folded guide. */
export function lineNow({ run, guide }: App): string {
  if (!run.snap) return '';
  return guide.isOpen ? lineOf(guide) : (run.source.title ?? 'A scenario');
}

/** The guide folded to one line; the rest is a drawer. */
export function strip(
  told: string,
  open: boolean,
  toggle: () => void,
  whole: () => unknown,
  label = 'Guide',
): TemplateResult {
  return html`<aside class="strip" aria-label="Guide">
    <button class="btn" aria-expanded=${open} @click=${toggle}>${label}</button>
    <b>${told}</b>
    ${open ? html`<div class="guide drawer" tabindex="0">${whole()}</div>` : nothing}
  </aside>`;
}
