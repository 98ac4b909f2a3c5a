/** The outline, the summary and the closing of the lecture. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { CLOSING, LECTURE_PARTS, type LecturePart } from '../../state/content/lecture';
import { lessonOf } from '../../state/content/lessons';
import { openPart, resumeLecture, startLecture } from '../../state/lecture';
import { lectureBookmark, nameOf } from '../../state/lecture-bookmark';
import { toLesson } from '../../state/place';
import type { LectureSlide } from '../../state/teaching';
import { windowAddress } from '../../ui/header';

type Deps = Pick<App, 'ui' | 'guide'>;

function examLink({ ui }: Deps, lesson: number): TemplateResult {
  const steps = lessonOf(String(lesson))?.scenario.guide ?? [];
  const step = steps.findIndex((_, at) => steps[at - 1]?.recap);
  return html`<button class="btn" @click=${ui.link({ ...toLesson(lesson), step, isFresh: true, isPresented: false })}
    >Lesson ${lesson}</button> `;
}

function outline(app: Deps): TemplateResult {
  const { ui } = app;
  const bookmark = lectureBookmark(ui);
  const entry = (part: LecturePart) =>
    html`<li><button @click=${() => ui.guard(openPart(app, part))}>${part.question}</button></li>`;
  const resume =
    bookmark &&
    html`<div class="offers"><button class="go" @click=${() => ui.guard(resumeLecture(app, bookmark))}
      >Resume at ${nameOf(bookmark)}</button>
      <button class="btn" @click=${() => startLecture(app)}>Start anew</button></div>`;
  return html`<h2 class="question" data-announce>How Amazon’s Dynamo keeps a cart writeable</h2>
    <p class="told">Dynamo stores data on many machines, called nodes.</p>
    <ol class="lecture-slide" data-announce>${LECTURE_PARTS.map(entry)}</ol>${resume}`;
}

/** The whiteboard gets a tab of its own, so that the lecture and its class stay open. */
function closing({ ui }: Deps): TemplateResult {
  const open = ({ currentTarget }: Event) => {
    const { host } = (currentTarget as Node).getRootNode() as ShadowRoot;
    window.open(windowAddress('live', host as HTMLElement), '_blank', 'noopener');
  };
  const button = html`<button class="go" @click=${open}>Try it on real nodes, in a new tab</button>`;
  return html`<h2 class="title">${CLOSING.title}</h2>
    <p class="told" data-announce>${CLOSING.say}</p>
    <h2 class="question" data-announce>${CLOSING.question}</h2>
    <div class="offers">${ui.isWhole ? button : nothing}</div>`;
}

export function lectureSlide(app: Deps, name: LectureSlide['name']): TemplateResult {
  if (name === 'outline') return outline(app);
  if (name === 'closing') return closing(app);
  return html`<h2 class="question" data-announce>Summary</h2>
    <ol class="lecture-slide" data-announce>${LECTURE_PARTS.map(({ answer }) => html`<li>${answer}</li>`)}</ol>
    <p class="told">Homework: the exam questions at the end of each lesson.</p>
    <div class="offers">${LECTURE_PARTS.map(({ lesson }) => examLink(app, lesson))}</div>`;
}
