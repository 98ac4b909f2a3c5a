/** One step of a lesson: its text, its question, task or recap, and the buttons that lead on. */

import { html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import { sourcePage } from '../../../shared/source-page.ts';
import { paperLink, type Screen, type Step, tied } from '../../state/content/format';
import { numberOf } from '../../state/content/lecture';
import { codeOf, LECTURE, lessonAfter, lessonOf, puzzlesOf } from '../../state/content/lessons';
import { splitTitle } from '../../state/content/scenarios';
import { OWN } from '../../state/content/subject';
// A visitor's first kill must not wait for a download while the step plays on.
import '../../state/detour';
import { adjacentStop, currentPart, routeOf } from '../../state/lecture';
import { bookmarkLecture } from '../../state/lecture-bookmark';
import { slideOfLecture } from '../../state/lecture-place';
import { storeOpenStep } from '../../state/open-step';
import { TO_SHOP } from '../../state/place';
import { gossipBookmark } from '../../state/shop/stories';
import { compareUnderPartition, openRush } from '../../state/shop-runs';
import { handOver } from '../../state/tab-memory';
import { isRevising, onward } from '../../state/ways';
import { adopt } from '../../ui/adopt';
import { placeAddress } from '../../ui/header';
import { hasManual, MANUAL, manualLink } from '../../ui/manual';
import { withTerms } from '../../ui/terms';
import { clockTable } from './clock-table';
import { detourAccount, detourButtons, detourQuestion } from './detour';
import { lectureSlide } from './lecture-slides';
import styles from './lesson.css?inline';
import { type Deps, taskButtons } from './panel';
import phoneStyles from './phone.css?inline';
import { printButton } from './print-button';
import { progressBar } from './progress-bar';
import { question } from './question';
import { task } from './task';

export { ringLine } from './ring-line';
export { controlsOfTask } from './task-controls';

const styled = new WeakSet<Node>();

/** The element is still detached when its `ref` is set. */
function style(element?: Element): void {
  queueMicrotask(() => {
    const root = element?.getRootNode();
    if (!(root instanceof ShadowRoot) || styled.has(root)) return;
    styled.add(root);
    adopt(root, styles + phoneStyles);
  });
}

export function lesson(app: Deps, controls: unknown): TemplateResult {
  const { guide, speaker } = app;
  const { step, shown, screen, steps, at, phase, scenario, detour } = guide;
  if (!step || !shown) return html``;
  bookmarkLecture(app);
  storeOpenStep(app);
  const isWall = guide.isPresented;
  const slide = detour ? undefined : slideOfLecture(app);
  const hasNoPicture = Boolean(step.quiz ?? step.recap) && !shown.look && !shown.table;
  const isTextOnly = (slide && slide !== 'outline') || (!detour && hasNoPicture);
  // A guide without a recap ends with its scenario's note.
  const hasNote = guide.isLast && guide.isStepOver && !steps.some((one) => one.recap);
  const topic = at > 0 && scenario.title ? ` · ${splitTitle(scenario.title)[0]}` : '';
  const classes = [
    isWall && 'wall',
    guide.jumpTarget !== null && 'jumping',
    detour ? 'detour' : step.quiz && 'quiz',
    isTextOnly && 'text-only',
  ];
  const text = html`${title(app)}
    <p class="told" data-announce>${withTerms(app.ui, shown.say, section(shown))}</p>
    ${shown.prompt && !isWall ? html`<p class="told prompt" data-announce>${withTerms(app.ui, shown.prompt)}</p>` : nothing}`;
  const ownWork = () => html`${recap(app, step)} ${step.recap && !isWall ? source(app) : nothing}
    ${step.ask ? html`<h2 class="question" data-announce>${tied(step.ask.question)}</h2>` : nothing}
    ${question(app, step)} ${task(app, step)} ${controls}
    ${app.ui.room?.votes?.() ?? nothing}`;
  const work = () => html`${shown.look?.clocks && phase !== 'asked' ? clockTable(app.run) : nothing}
    ${screen === 0 ? ownWork() : nothing} ${offers(app)}
    ${hasNote ? html`<p class="source">${scenario.note}</p>` : nothing}`;
  return html`<section class="lesson ${classes.filter(Boolean).join(' ')}" aria-label="Lesson"
      ${ref(style)}>
    ${isWall && app.ui.isWhole ? html`<h1 class="unseen">Lecture</h1>` : nothing}
    <div class="lesson-text">${progressBar(app)}
    ${guide.jumpTarget === null ? nothing : html`<p class="jump-note">Opening step ${guide.jumpTarget + 1}. Replaying step ${at + 1} first…</p>`}
    ${head(app, slide ? 'Lecture' : `Step ${at + 1} of ${steps.length}${topic}`)}
    ${speaker.told ? html`<p class="aside" data-announce>${speaker.told}</p>` : nothing}
    ${detour ? detourQuestion(app, detour) : slide ? lectureSlide(app, slide) : text}</div>
    <div class="lesson-work">${detour ? detourAccount(app, detour) : slide ? nothing : work()}</div>
    <div class="ways">${detour ? detourButtons(app, detour) : buttons(app, step)}</div></section>`;
}

/** A part of the lecture has its own title, because it covers less than its lesson. */
function title(app: Deps): TemplateResult | typeof nothing {
  const { scenario } = app.guide;
  const part = currentPart(app);
  if (adjacentStop(app, -1)) return nothing;
  return html`<h2 class="title">${part ? `${numberOf(part)}. ${part.question}` : scenario.title}</h2>`;
}

/** The lesson on siblings ends with a removed item that comes back. The lab fixes that. */
const LESSON_WITH_LAB = 6;
/** The lesson on last write wins loses one write. The stress test counts how many real nodes do. */
const LESSON_WITH_STRESS_TEST = 7;
/** These follow a failure or a removal with one key. The shop shows it with all keys. */
const LESSONS_WITH_SHOP = [2, 3, 8, 11];
const LESSON_ON_SLOPPY_QUORUMS = 2;
const LESSON_ON_JOINS = 9;
const LESSON_ON_ZONES = 16;
/** These are about quorums or network partitions. The table shows what each choice costs. */
const LESSONS_WITH_DESIGNS = [2, 4, 5, 6, 7];
const LESSONS_ON_GOSSIP = [10, 11];

/** A lesson's last step leads to the puzzles on its topic. */
function offers(app: Deps): TemplateResult | typeof nothing {
  const { guide, ui } = app;
  const number = lessonOf(guide.lesson)?.number;
  if (!number || !guide.isLast || !guide.isStepOver || guide.isPresented || ui.room) {
    return nothing;
  }
  const open = (id: string) => ui.link({ subject: { kind: 'puzzle', id } });
  const lab = html`<button class="btn" @click=${ui.link({ page: { kind: 'lab', name: 'cart' } })}
    >Open the lab</button>`;
  const leave = ({ currentTarget }: Event) => {
    const { host } = (currentTarget as Node).getRootNode() as ShadowRoot;
    const address = placeAddress('live&stress', host as HTMLElement);
    handOver(address);
    location.assign(address);
  };
  const stressTest = html`<button class="btn" @click=${leave}
    >Stress test: watch real nodes lose writes</button>`;
  const shop = html`<button class="btn" @click=${ui.link({ subject: { kind: 'shop' }, view: '' })}
    >Shop: ${number === LESSON_ON_ZONES ? 'cut off a data centre' : 'kill a node'}</button>`;
  const designs = html`<button class="btn" @click=${() => ui.guard(compareUnderPartition(app))}
    >Compare six designs in a partition</button>`;
  const rush = html`<button class="btn" @click=${() => ui.guard(openRush(app))}
    >Shop: add nodes in a holiday rush</button>`;
  const gossip = html`<button class="btn" @click=${ui.link({ ...TO_SHOP, view: '', story: gossipBookmark() })}
    >Shop: follow a heartbeat as gossip spreads it</button>`;
  const allHealthy = html`<button class="btn"
    @click=${ui.link({ subject: { kind: 'scenario', id: 'every-healthy-node' } })}
    >Example: when a write goes to all healthy nodes</button>`;
  return html`<div class="offers">${[...LESSONS_WITH_SHOP, LESSON_ON_ZONES].includes(number) ? shop : nothing}
    ${number === LESSON_ON_SLOPPY_QUORUMS ? allHealthy : nothing}
    ${LESSONS_ON_GOSSIP.includes(number) ? gossip : nothing}
    ${number === LESSON_ON_JOINS ? rush : nothing}
    ${LESSONS_WITH_DESIGNS.includes(number) ? designs : nothing}
    ${number === LESSON_WITH_LAB ? lab : nothing}
    ${number === LESSON_WITH_STRESS_TEST && ui.isWhole ? stressTest : nothing}
    ${puzzlesOf(number).map(
      ({ id, title }) => html`<button class="btn" @click=${open(id)}>Puzzle: ${title}</button>`,
    )}</div>`;
}

/** When presenting, it appears only on hover or keyboard focus. */
function head(app: Deps, where: string): TemplateResult {
  const { guide } = app;
  const present = (event: Event) => {
    // Or Space, which goes on, would press it again.
    (event.currentTarget as HTMLElement).closest<HTMLElement>('.guide')?.focus();
    guide.present(!guide.isPresented);
  };
  const close = app.ui.link({ subject: OWN, load: () => app.actions.closeGuide() });
  const teach = () => app.ui.emit('class');
  const lead = app.ui.room ? nothing : html`<button class="link" @click=${teach}>Class</button>`;
  const others = guide.isPresented
    ? html`<button class="link" @click=${() => app.speaker.open()}>Speaker’s window</button>`
    : html`${printButton(app)}
      <button class="link" @click=${close}>Close</button>`;
  return html`<div class="lhead"><span>${where}</span>
    <button class="link" @click=${present}
      >${guide.isPresented ? 'End presenting' : 'Present'}</button>
    ${lead}${others}</div>`;
}

const section = ({ paper }: Screen): TemplateResult | typeof nothing =>
  paper
    ? html` <a class="sec" href=${paperLink()} target="_blank" rel="noreferrer"
        title="Section ${paper} of the paper">§${paper}</a>`
    : nothing;

const recap = ({ ui }: Deps, step: Step): TemplateResult | typeof nothing =>
  step.recap
    ? html`<ul class="recap" aria-label="Recap" data-announce>${step.recap.map(
        (line) => html`<li>${withTerms(ui, line)}</li>`,
      )}</ul>`
    : nothing;

/** Names the code of the lesson. The link's fragment scrolls to the function. */
function source({ guide, ui }: Deps): TemplateResult | typeof nothing {
  const { file, name } = codeOf(lessonOf(guide.lesson)?.number) ?? {};
  if (!file) return nothing;
  const address = `${MANUAL}${sourcePage(file)}#:~:text=fn%20${name}`;
  return html`<p class="source">In the code: <code>${name}</code> in
    ${hasManual(ui) ? manualLink(address, file) : file}</p>`;
}

function endLabel(lesson: string | undefined): string {
  if (lesson === String(LECTURE)) return 'What to revise';
  return lessonAfter(lesson) ? 'Next lesson' : 'All lessons';
}

/** Back, repeat and Next keep their places from screen to screen. In a task, Skip replaces Next. */
function buttons(app: Deps, step: Step): TemplateResult {
  const { guide, ui } = app;
  const { screen, isAgain, isLast } = guide;
  // The other screens only have to be read.
  const phase = screen === 0 ? guide.phase : 'over';
  const button = (label: string, action: () => Promise<void>) =>
    html`<button class="btn" @click=${() => ui.guard(action())}>${label}</button>`;
  const isRunning = screen === 0 && (step.at_ms ?? step.until) !== undefined;
  const isAboutToPlay = phase === 'entering' && isRunning && !step.ask && !step.do;
  const hasEnd = phase === 'playing' || isAboutToPlay;
  const after = isRevising(app)
    ? 'Back to the list'
    : isLast && (ui.guideExit?.label ?? endLabel(guide.lesson));
  const label = hasEnd ? 'To the end' : (guide.isStepOver && after) || 'Next';
  const { wait_ms } = app.going;
  const again = isRunning ? againLabel(app, step) : '';
  const press = () => ui.guard(hasEnd ? guide.toEnd() : onward(app));
  const next = html`<button class="go ${wait_ms ? 'soon' : ''}"
    .style=${wait_ms ? `--wait:${wait_ms}ms` : ''} aria-disabled=${phase === 'asked' && !ui.room}
    @click=${press}>${label}</button>`;
  return html`<button class="btn" ?disabled=${!adjacentStop(app, -1)}
      @click=${() => ui.guard(guide.back(routeOf(app)))}>Back</button>
    ${again ? button(again, () => (isAgain ? guide.tryFresh() : guide.again())) : nothing}
    ${phase === 'task' ? taskButtons(app, 'btn') : next}`;
}

/** The label of the button that repeats the step; empty if there is nothing to repeat yet. */
function againLabel({ guide }: Deps, step: Step): string {
  const { phase, trace, attempt } = guide;
  if (phase === 'asked' || phase === 'entering') return '';
  if (phase === 'task') return attempt?.hasActed ? 'Restart step' : '';
  if (guide.isAgain) return 'Try on a new ring';
  if (step.do) return trace?.ending ? 'Try it yourself' : 'Try again';
  // The verdict has its own button, which a presentation shows too.
  return trace?.truth === -1 ? '' : 'Replay';
}
