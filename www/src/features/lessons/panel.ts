/** The guide as people read it: one step at a time, or a list of tasks that tick themselves. */

import { html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import type { App } from '../../state/app';
import { isTimed, paperLink, type Step, tied, verdictOf } from '../../state/content/format';
import type { Guide } from '../../state/guide/guide';
import { END, taskOf } from '../../state/guide/todo';
import { onward } from '../../state/ways';
import { reveal } from '../../ui/reveal';
import { sign } from '../../ui/sign';
import type { WithSpeaker } from './speaker';

type Deps = Pick<App, 'ui' | 'playback' | 'guide' | 'going'> & WithSpeaker;

/** One line leads into a guide that has not begun, and back to one that was left. */
export function wayIn(app: Deps): TemplateResult | typeof nothing {
  const { left, isOpen, isList, phase, steps } = app.guide;
  const all = html`<p><button class="btn" @click=${() => app.ui.emit('lessons')}
    >All lessons</button></p>`;
  // A list of tasks begins by itself.
  if (isOpen && !isList && phase === 'ready') {
    const begin = () => app.ui.guard(app.guide.start());
    return html`<p><button class="btn" @click=${begin}>Lead me through it</button>
      in ${steps.length} steps</p>${all}`;
  }
  if (isOpen) return nothing;
  if (!left) return all;
  const back = () => app.ui.guard(app.guide.comeBack());
  return html`<p><button class="btn" @click=${back}>Back to step ${left.at + 1}</button>
    of “${left.scenario.title}”</p>${all}`;
}

export function guidePanel(app: Deps): TemplateResult {
  return app.guide.isList ? list(app) : lesson(app);
}

// ── a list of tasks ───────────────────────────────────────────────────────────────────────────

function list(app: Deps): TemplateResult {
  const { guide } = app;
  const done = guide.phase === 'over' ? guide.steps.length : guide.at;
  return html`<div><h2>Six nodes, no master</h2><p>${guide.steps[0]?.say}</p></div>
    <ol class="tasks" aria-label="Tasks">${guide.steps.map((step, i) => {
      const state = i < done ? 'done' : i === done ? 'cur' : '';
      return html`<li class=${state} aria-current=${i === done ? 'step' : nothing}>
        ${i < done ? sign('ok') : html`<i class="box"></i>`}
        <span>${taskOf(step)}${i < done ? html`<span class="unseen">, done</span>` : nothing}
          ${i === done && step.do ? html`<small>${step.do.hint}</small>` : nothing}</span></li>`;
    })}</ol>
    ${done === guide.steps.length ? html`<p>${END}</p>` : nothing}
    <p><button class="btn" @click=${() => app.ui.emit('lessons')}
      >All lessons</button></p>`;
}

// ── a lesson ──────────────────────────────────────────────────────────────────────────────────

function lesson(app: Deps): TemplateResult {
  const { guide } = app;
  const { step, steps, at, phase, scenario } = guide;
  if (!step) return html``;
  // A class does its tasks in Explore, whose controls the presenter screen would hide.
  const isWall = guide.isPresented && (phase !== 'task' || !app.ui.room);
  const { speaker } = app;
  const wall = speaker.isDark ? 'wall dark' : 'wall';
  const look = isWall ? wall : guide.isPresented ? 'shown' : '';
  return html`<section class="lesson ${look}" aria-label="Lesson">
    <div class="bars" aria-hidden="true">${steps.map(
      (_, i) => html`<i class=${i < at ? 'done' : i === at ? 'cur' : ''}></i>`,
    )}</div>
    ${head(app, `Step ${at + 1} of ${steps.length}`)}
    ${speaker.told ? html`<p class="aside" role="status">${speaker.told}</p>` : nothing}
    ${at === 0 ? html`<h2>${scenario.title}</h2>` : nothing}
    <p class="told" role="status">${tied(step.say)} ${section(step)}</p>
    ${question(app, step)} ${task(guide, step)} ${app.ui.room?.votes?.() ?? nothing}
    ${guide.isLast && phase === 'over' ? html`<p>${scenario.note}</p>` : nothing}
    ${ways(app)}</section>`;
}

/** On a wall it is there for who points at the text, or goes there by keyboard. */
function head(app: Deps, where: string): TemplateResult {
  const { guide } = app;
  const print = async () => (await import('./handout')).openHandout(guide.scenario);
  const present = (event: Event) => {
    // Or Space, which goes on, would press it again.
    (event.currentTarget as HTMLElement).blur();
    guide.present(!guide.isPresented);
  };
  const teach = () => app.ui.emit('class');
  const lead = app.ui.room ? nothing : html`<button class="link" @click=${teach}>Class</button>`;
  const others = guide.isPresented
    ? html`<button class="link" @click=${() => app.speaker.open()}>Speaker’s window</button>`
    : html`<button class="link" @click=${() => app.ui.guard(print())}>Print</button>
      <button class="link" @click=${() => guide.close()}>Close</button>`;
  return html`<div class="lhead"><span>${where}</span>
    <button class="link" @click=${present}
      >${guide.isPresented ? 'End presenting' : 'Present'}</button>
    ${lead}${others}</div>`;
}

const section = ({ paper }: Step): TemplateResult | typeof nothing =>
  paper
    ? html`<a class="sec" href=${paperLink()} target="_blank" rel="noreferrer"
        title="Section ${paper} of the paper">§${paper}</a>`
    : nothing;

function question({ guide, ui: { room } }: Deps, step: Step): TemplateResult | typeof nothing {
  const { ask } = step;
  const { bet = null, truth = null, hands } = guide.trace ?? {};
  if (!ask) return nothing;
  const isOpen = guide.phase === 'asked';
  const row = (text: string, i: number) => {
    const isBet = bet === i;
    const isTrue = truth === i;
    const state = isTrue ? 'true' : isBet ? 'bet' : isOpen ? '' : 'pale';
    const told = isTrue ? ', this happened' : isBet && truth !== null ? ', your choice' : '';
    return html`<li><button class="choice ${state}" aria-disabled=${!isOpen}
        aria-pressed=${isBet} @click=${() => guide.choose(i)}>
      <kbd>${i < 0 ? '0' : i + 1}</kbd><span>${text}<span class="unseen">${told}</span></span>
      ${room ? room.counts?.(i) : counted(truth === null ? null : hands?.[i])}
      ${isTrue ? sign('ok') : isBet && truth !== null ? sign('bad') : nothing}</button></li>`;
  };
  const told = tied(verdictOf(step, guide.trace));
  return html`<h2 class="question">${tied(ask.question)}</h2>
    <ol class="choices" aria-label="Answers to choose from">
      ${ask.choices.map(({ text }, i) => row(text, i))}
      ${isOpen || bet === -1 || room ? row('Not sure', -1) : nothing}</ol>
    ${told ? html`<p class="why2" role="status" ${ref(seen)}>${told}</p>` : nothing}`;
}

/** An answer comes below the choices, where a phone may have no room for it. */
const seen = (told?: Element): void => void requestAnimationFrame(() => reveal(told));

/** How many of a class chose it. They hear it together with the answer. */
const counted = (hands: number | null = null): TemplateResult | typeof nothing =>
  hands === null ? nothing : html`<b class="hands">${hands}<span class="unseen"> hands</span></b>`;

function task(guide: Guide, step: Step): TemplateResult | typeof nothing {
  if (!step.do) return nothing;
  // Whoever begins sooner would begin in the ring of the step before.
  if (guide.phase === 'playing') {
    return html`<p class="note" role="status">One moment…</p>`;
  }
  const isDone = guide.phase === 'over';
  const { task: what, hint } = step.do;
  const told = guide.isHinted
    ? html`<p class="hint"><b>Hint.</b> ${hint}</p>`
    : html`<p><button class="link" @click=${() => guide.hint()}>Show a hint</button></p>`;
  return html`<div class="todo ${isDone ? 'done' : ''}">${isDone ? sign('ok') : nothing}
      <p><b>${guide.isFresh && !isDone ? 'Once more, on a new ring. ' : ''}${what}</b></p></div>
    ${!isDone && guide.missed ? html`<p class="why2" role="status">${guide.missed}</p>` : nothing}
    ${isDone ? html`<p class="didit" role="status">${done(guide)}</p>` : told}`;
}

const done = ({ isAgain, isPresented }: Guide): string =>
  isAgain && !isPresented
    ? 'Done. Can you do it again, on a ring that you have not seen?'
    : 'Done.';

/** Back, again, on: always in the same places, so that the hand finds them. */
function ways(app: Deps): TemplateResult {
  const { guide } = app;
  const { phase, at, isAgain, isLast, trace, step } = guide;
  const isWaiting = (phase === 'asked' && !app.ui.room) || phase === 'task';
  const canRepeat = (step?.at_ms ?? step?.until) !== undefined;
  const isLost = trace?.truth === -1;
  // On the way to a step nothing plays yet that has an end.
  const plays = phase === 'playing' && step && isTimed(step) && !step.do;
  const hasEnd = plays && !(step.ask && (trace?.bet ?? null) === null);
  const next = hasEnd ? 'To the end' : isAgain ? 'New ring' : 'Next';
  const isEnd = isLast && phase === 'over';
  const { wait_ms } = app.going;
  const on = () => app.ui.guard(onward(app));
  const skip = () => app.ui.guard(guide.skip());
  return html`<div class="ways">
    <button class="btn" ?disabled=${at === 0} @click=${() => app.ui.guard(guide.back())}
      >Back</button>
    ${
      canRepeat && phase !== 'asked' && !isAgain
        ? html`<button class="btn" @click=${() => app.ui.guard(guide.again())}
          >${isLost || phase === 'task' ? 'This step again' : 'See it again'}</button>`
        : nothing
    }
    ${isAgain ? html`<button class="btn" @click=${skip}>Go on</button>` : nothing}
    <button class="go ${wait_ms ? 'soon' : ''}" .style=${wait_ms ? `--wait:${wait_ms}ms` : ''}
      aria-disabled=${isWaiting} @click=${on}>${isEnd ? 'Next lesson' : next}</button></div>`;
}
