/** The outline and the summary of the lecture. */

import { html, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { LECTURE_PARTS } from '../../state/content/lecture';
import { lessonOf } from '../../state/content/lessons';
import { toLesson } from '../../state/place';
import type { LectureSlide } from '../../state/teaching';

function examLink({ ui }: Pick<App, 'ui'>, lesson: number): TemplateResult {
  const steps = lessonOf(String(lesson))?.scenario.guide ?? [];
  const step = steps.findIndex((_, at) => steps[at - 1]?.recap);
  return html`<button class="btn" @click=${ui.link({ ...toLesson(lesson), step, isFresh: true, isPresented: false })}
    >Lesson ${lesson}</button> `;
}

export function lectureSlide(app: Pick<App, 'ui'>, name: LectureSlide['name']): TemplateResult {
  if (name === 'outline') {
    return html`<h2 class="question" data-announce>How Amazon’s Dynamo keeps a cart writeable</h2>
      <ol class="lecture-slide" data-announce>${LECTURE_PARTS.map(({ question }) => html`<li>${question}</li>`)}</ol>`;
  }
  return html`<h2 class="question" data-announce>Summary</h2>
    <ol class="lecture-slide" data-announce>${LECTURE_PARTS.map(({ answer }) => html`<li>${answer}</li>`)}</ol>
    <p class="told">Homework: the exam questions at the end of each lesson.</p>
    <div class="offers">${LECTURE_PARTS.map(({ lesson }) => examLink(app, lesson))}</div>`;
}
