/** The guide's panel: a list of tasks that tick themselves, or a lesson, which loads on demand. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { plain } from '../../state/content/format';
import { END, taskOf } from '../../state/guide/todo';
import { notLoaded } from '../../state/text';
import { sign } from '../../ui/sign';
import type { WithSpeaker } from './speaker';

export type Deps = Pick<App, 'run' | 'ui' | 'playback' | 'actions' | 'guide' | 'going'> &
  WithSpeaker;

/** One line leads into a guide that has not begun, and back to one that was left. */
export function wayIn(app: Deps): TemplateResult | typeof nothing {
  const { left, isOpen, isList, phase, steps } = app.guide;
  // A list of tasks begins by itself.
  if (isOpen && !isList && phase === 'ready') {
    const begin = () => app.ui.guard(app.guide.start());
    return html`<p><button class="btn" @click=${begin}>Lead me through it</button>
      in ${steps.length} steps</p>`;
  }
  if (isOpen || !left) return nothing;
  const back = app.ui.link({ subject: left.subject, load: () => app.guide.comeBack() });
  return html`<p><button class="btn" @click=${back}>Back to step ${left.at + 1}</button>
    of “${left.scenario.title}”</p>`;
}

let loading: Promise<unknown> | undefined;
let loaded: typeof import('./lesson') | undefined;

/** Returns a lesson's templates. Until they have loaded, it returns nothing, and renders again later. */
function templates({ ui }: Pick<App, 'ui'>): typeof loaded {
  if (loaded) return loaded;
  loading ??= import('./lesson').then(
    (module) => {
      loaded = module;
    },
    () => ui.say(notLoaded('The lesson')),
  );
  void loading.then(() => loaded && ui.changed());
  return undefined;
}

/** `controls` is the request form, where it belongs inside the panel. */
export function guidePanel(app: Deps, controls: unknown = nothing): TemplateResult {
  if (app.guide.isList) return list(app);
  return templates(app)?.lesson(app, controls) ?? html`<p class="lesson note">Loading…</p>`;
}

/** It appears with the lesson's panel. */
export const lineBelowRing = (app: Deps, skipped: TemplateResult): TemplateResult | undefined =>
  loaded?.ringLine(app, skipped);

/** Returns null unless the current step brings its own controls. */
export function taskControls(app: App): TemplateResult | null {
  if (!app.guide.isLesson || app.guide.step?.do?.controls === undefined) return null;
  return templates(app)?.controlsOfTask(app) ?? html``;
}

function list(app: Deps): TemplateResult {
  const { guide } = app;
  const done = guide.phase === 'over' ? guide.steps.length : guide.at;
  return html`<div><h2>Tasks</h2>
      <p>${plain(guide.steps[0]?.say ?? '')}</p></div>
    <ol class="tasks" aria-label="Tasks">${guide.steps.map((step, i) => {
      const state = i < done ? 'done' : i === done ? 'cur' : '';
      const isSkipped = guide.traces[i]?.ending === 'skipped';
      const outcome = html`<span class="unseen">, ${isSkipped ? 'skipped' : 'done'}</span>`;
      return html`<li class=${state} aria-current=${i === done ? 'step' : nothing}>
        ${i < done ? sign(isSkipped ? 'off' : 'ok') : html`<i class="box"></i>`}
        <span>${taskOf(step)}${i < done ? outcome : nothing}
          ${i === done ? help(app) : nothing}</span></li>`;
    })}</ol>
    ${done === guide.steps.length ? html`<p>${END}</p>` : nothing}`;
}

/** The hint, progress and feedback of a list's current task. */
function help(app: Deps): TemplateResult {
  const { step, attempt, checklist: items } = app.guide;
  const ticks = items.filter(({ isDone }) => isDone).length;
  const next = items.find(({ isDone }) => !isDone)?.text;
  const progress = `${ticks} of ${items.length} done.${next ? ` Next: ${next}` : ''}`;
  const lines = [step?.do?.hint, ticks > 0 && progress, attempt?.feedback];
  return html`${lines.map((line) => (line ? html`<small>${plain(line)}</small>` : nothing))}
    <small>${taskButtons(app, 'link')}</small>`;
}

/** "Show me" and "Skip", while a task waits for the reader. A presenter has the clicker instead. */
export function taskButtons(
  { guide, ui }: Pick<App, 'guide' | 'ui'>,
  look: string,
): TemplateResult | typeof nothing {
  if (guide.phase !== 'task' || guide.isPresented) return nothing;
  const show = html`<button class=${look} @click=${() => ui.guard(guide.showSolution())}
    >Show me</button>`;
  return html`${guide.canShow ? show : nothing}
    <button class="${look} skip" @click=${() => ui.guard(guide.skip())}>Skip</button>`;
}
