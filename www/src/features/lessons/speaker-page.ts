/** What the speaker's window shows. It is loaded when that window opens. */

import { html, nothing, render, type TemplateResult } from 'lit';
import { whatIfTitle } from '../../account/title';
import { detourText } from '../../account/what-if';
import type { App } from '../../state/app';
import { plain, type Step, verdictOf } from '../../state/content/format';
import { CLOSING, LECTURE_PARTS, numberOf, partAfter } from '../../state/content/lecture';
import { lectureAfter, lessonOf } from '../../state/content/lessons';
import { screenOf } from '../../state/content/screens';
import { actionFor, type KeyHandler } from '../../state/keys';
import { adjacentStop, currentPart } from '../../state/lecture';
import { lectureBookmark, nameOf } from '../../state/lecture-bookmark';
import { isInShortLecture, slideOfLecture } from '../../state/lecture-place';
import { plainText } from '../../state/node-marks';
import { presenterKeys } from '../../state/presenter-keys';
import { typedNumber } from '../../state/typed-number';
import { clickBack, clickOn, openWhiteboard } from '../../state/ways';
import { originOf } from '../../state/whiteboard-origin';
import { guardComposition } from '../../ui/composition';
import { guardDoublePress } from '../../ui/double-press';
import { lessonKeys } from './keys';
import type { WithSpeaker } from './speaker';
import styles from './speaker.css?inline';

type Deps = App & WithSpeaker;

const MINUTE_MS = 60_000;
/** The clock of a talk needs no seconds. */
const CLOCK_MS = 5000;

/** When the talk began, for a window that has lost its document to a reload. */
const beginnings = new WeakMap<Window, number>();

/** Fills the window, keeps it up to date, and answers with what ends that. */
export function fill(tab: Window, app: Deps): () => void {
  const { document } = tab;
  // What was filled before the wall was loaded again knows when the talk began.
  const begun =
    beginnings.get(tab) ?? (Number(document.documentElement?.dataset.begun) || Date.now());
  beginnings.set(tab, begun);
  document.open();
  document.write('<!doctype html><html lang="en"><title>Speaker’s window</title><body></body>');
  document.close();
  document.documentElement.dataset.begun = String(begun);
  // One of that window's own: a strict policy refuses an element of style.
  const { CSSStyleSheet: Sheet = CSSStyleSheet } = document.defaultView ?? {};
  const sheet = new Sheet();
  sheet.replaceSync(styles);
  document.adoptedStyleSheets = [sheet];
  let isAlone = false;
  const draw = () => {
    const page = isAlone ? alone() : speakerPage(app, Date.now() - begun);
    render(page, document.body, { creationScope: document });
  };
  const timer = setInterval(draw, CLOCK_MS);
  app.ui.on('change', draw);
  guardComposition(document, {});
  guardDoublePress(document, {});
  document.addEventListener('keydown', (event) => pressed(event, app));
  draw();
  return () => {
    clearInterval(timer);
    app.ui.off('change', draw);
    isAlone = true;
    if (!tab.closed) draw();
  };
}

/** The same keys as on the wall. */
function pressed(event: KeyboardEvent, app: Deps): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const at = event.target as Element;
  const { key, code, shiftKey: shift } = event;
  const [typing, onButton] = ['input', 'button'].map((name) => at.matches?.(name) ?? false);
  const press = { key, code, shift, typing: !!typing, onButton: !!onButton, onStage: false };
  const handlers = [app.ui.room, lessonKeys(app), whiteboardKeys(app)];
  const deed = actionFor(press, [presenterKeys(app.speaker, handlers), ...handlers]);
  if (!deed) return;
  event.preventDefault();
  deed();
}

/** O opens the whiteboard's copy of the run. There, O and Page Up return to the lesson. */
function whiteboardKeys(app: Deps): KeyHandler {
  const origin = originOf(app);
  const back = origin && app.ui.link(origin.to);
  const toggle = app.guide.isLesson ? () => openWhiteboard(app) : back;
  return {
    clicker: () => ({ back }),
    shortcut: ({ key, typing }) => (!typing && key.toLowerCase() === 'o' && toggle) || null,
  };
}

function times(passed: number): TemplateResult {
  const clock = new Date().toLocaleTimeString([], { hour: '2-digit', minute: '2-digit' });
  return html`<span>${Math.floor(passed / MINUTE_MS)} min since the start</span>
    <b role="timer" aria-label="Time of day">${clock}</b>`;
}

/** No step is open on the whiteboard, or while a place opens. */
function withoutStep(app: Deps, passed: number): TemplateResult {
  const origin = originOf(app);
  if (!origin) return html`<header><b>One moment…</b>${times(passed)}</header>`;
  return html`<header><b>Whiteboard</b>${times(passed)}</header>
    <main><section aria-labelledby="now"><h1 id="now">On the screen</h1>
      <p class="now">The whiteboard.</p></section>
    <footer data-once><button class="next" @click=${app.ui.link(origin.to)}>${origin.label}</button></footer>
    <p class="keys">O or Page Up: back to the lesson.</p></main>`;
}

const alone = (): TemplateResult =>
  html`<main><p role="status" class="now">The presentation was closed or reloaded.</p>
    <p>Press S in the presentation to reconnect this window.</p></main>`;

function speakerPage(app: Deps, passed: number): TemplateResult {
  const { guide } = app;
  const { step, steps, at } = guide;
  if (!step) return withoutStep(app, passed);
  const number = lessonOf(guide.lesson)?.number;
  return html`<header><b>${number ? `Lesson ${number}, ` : ''}step ${at + 1} of ${steps.length}</b>
      <span>${plan(app)}</span> ${times(passed)}</header>
    <main>
    <section aria-labelledby="now"><h1 id="now">On the screen</h1>
      ${onScreen(app, step)}</section>
    <section aria-labelledby="then"><h1 id="then">Next</h1>${next(app)}</section>
    ${controls(app)}</main>`;
}

/** The minutes of the lecture's part, or else of the whole lesson. */
function plan(app: Deps): string {
  if (slideOfLecture(app) === 'closing') return `real nodes: ${CLOSING.minutes} min`;
  const part = currentPart(app);
  const lesson = lessonOf(app.guide.lesson);
  if (!part) return lesson ? `this lesson: about ${lesson.minutes} min` : '';
  const end = LECTURE_PARTS.slice(0, numberOf(part)).reduce((sum, one) => sum + one.minutes, 0);
  return `part ${numberOf(part)}: ${part.minutes} min, until minute ${end}`;
}

function onScreen(app: Deps, step: Step): TemplateResult {
  const [{ detour }, slide] = [app.guide, slideOfLecture(app)];
  if (slide === 'closing' && !detour) {
    return html`<h2>${CLOSING.question}</h2><p class="answer"><b>The answer.</b> ${CLOSING.answer}</p>`;
  }
  if (slide && !detour) return html`<p class="now">The lecture’s ${slide}.</p>`;
  if (detour)
    return html`<h2>${plainText(whatIfTitle(app.run, detour.moves))}</h2><p class="now">${plainText(detourText(app.run, detour))}</p>`;
  const { screen } = app.guide;
  if (screen !== 0) return html`<p class="now">${plain(screenOf(step, screen).say)}</p>`;
  return html`<p class="now">${plain(step.say)}</p>${recap(step)}
    ${question(app, step)} ${task(step)}`;
}

function question(app: Deps, step: Step): TemplateResult | typeof nothing {
  const { ask } = step;
  const { guide } = app;
  const { trace } = guide;
  if (!ask || !trace) return nothing;
  const isOpen = guide.phase === 'asked';
  const truth = trace.truth ?? step.quiz?.choices.findIndex(({ right }) => right);
  const row = (text: string, i: number) => {
    const state = truth === i ? 'true' : trace.bet === i ? 'bet' : '';
    const typed = (event: Event): void => count(app, i, event);
    return html`<li class=${state}><button aria-disabled=${!isOpen}
        @click=${() => guide.choose(i)}><kbd>${i + 1}</kbd> ${text}</button>
      <label><span class="unseen">Hands for “${text}”</span><input inputmode="numeric" maxlength="3"
        placeholder="hands" .value=${String(trace.hands?.[i] ?? '')}
        @input=${typed} @compositionend=${typed} /></label></li>`;
  };
  return html`<h2>${ask.question}</h2><ol>${ask.choices.map(({ text }, i) => row(text, i))}</ol>
    <p class="answer"><b>${trace.truth === null ? 'The answer to come' : 'The answer'}.</b>
      ${plain(trace.truth === -1 ? verdictOf(step, trace) : ask.wrong)}</p>
    ${ask.choices.map(({ why }, i) => (why ? html`<p class="answer"><b>Not ${i + 1}.</b> ${plain(why)}</p>` : nothing))}`;
}

const recap = ({ recap = [] }: Step): TemplateResult[] =>
  recap.map((line) => html`<p>• ${plain(line)}</p>`);

/** How many hands were up: the wall shows it together with the answer. */
function count(app: Deps, choice: number, event: Event): void {
  const { trace } = app.guide;
  const { value } = event.target as HTMLInputElement;
  // Rendering the number would end the composition.
  if (!trace || (event as InputEvent).isComposing) return;
  const hands = [...(trace.hands ?? [])];
  hands[choice] = typedNumber(value) >= 0 ? Math.round(typedNumber(value)) : null;
  trace.hands = Array.from(hands, (one) => one ?? null);
  app.ui.changed();
}

const task = ({ do: task }: Step): TemplateResult | typeof nothing =>
  task ? html`<h2>${task.task}</h2><p class="answer"><b>Tip.</b> ${plain(task.hint)}</p>` : nothing;

function afterPart(lesson?: string): string {
  const part = partAfter(lesson);
  return part ? `Part ${numberOf(part)}: ${part.question}` : 'The summary.';
}

function afterLesson(lesson?: string): string {
  const after = lectureAfter(lesson);
  return after ? `Lesson ${after.number}: ${after.title}` : 'The end.';
}

function next(app: Deps): TemplateResult {
  const { steps, lesson } = app.guide;
  const [slide, isShort] = [slideOfLecture(app), isInShortLecture(app)];
  const bookmark = slide === 'outline' && lectureBookmark(app.ui);
  if (bookmark) return html`<p>Resume at ${nameOf(bookmark)}.</p>`;
  if (slide === 'summary') return html`<p>${CLOSING.title}.</p><p><b>${CLOSING.question}</b></p>`;
  const stop = slide === 'outline' ? app.guide : adjacentStop(app, 1);
  const step = stop && steps[stop.at];
  if (!step) {
    return html`<p>${slide ? 'The end.' : (isShort ? afterPart : afterLesson)(lesson)}</p>`;
  }
  const more = stop.screen === 0 && (step.ask?.question ?? step.do?.task);
  return html`<p>${plain(screenOf(step, stop.screen).say)}</p>${more ? html`<p><b>${more}</b></p>` : nothing}`;
}

function controls(app: Deps): TemplateResult {
  const { guide } = app;
  const on = () => app.ui.guard(clickOn(app));
  const labels: Record<string, string> = {
    asked: app.ui.room ? 'Next' : 'Show the answer',
    task: guide.canShow ? 'Show me' : 'Skip',
    playing: 'To the end',
  };
  const aside = guide.detour && (guide.detour.isRunning ? 'To the end' : 'Back to the step');
  const skip = html`<button @click=${() => app.ui.guard(guide.skip())}>Skip</button>`;
  const play = () => (app.going.isOn ? app.ui.guard(app.playback.pause()) : void app.going.start());
  return html`<footer data-once>
    <button @click=${() => app.ui.guard(clickBack(app))}>Back</button>
    <button @click=${() => app.ui.guard(guide.again())}>Replay</button>
    ${
      guide.isAgain
        ? html`<button @click=${() => app.ui.guard(guide.tryFresh())}>Try on a new ring</button>`
        : nothing
    }
    ${guide.canShow && !guide.isIntro ? skip : nothing}
    <button aria-pressed=${app.going.isOn} @click=${play}>Play</button>
    <button aria-pressed=${app.speaker.isDark} @click=${() => app.speaker.darken()}
      >Blank screen</button>
    <button class="next" @click=${on}>${aside ?? labels[guide.isIntro ? '' : guide.phase] ?? 'Next'}</button></footer>
    <p class="keys">A clicker works here too. Space or Page Down: next. Page Up: back. 1 to 4: the
      class’s answer. B or full stop: blank the screen. O: the whiteboard. Esc: end.</p>`;
}
