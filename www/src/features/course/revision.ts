/** The end of the core course: the questions that were missed, and where to go next. */

import { html, nothing, type TemplateResult } from 'lit';
import { LECTURE, LESSONS } from '../../state/content/lessons';
import { splitTitle } from '../../state/content/scenarios';
import { storedAnswers } from '../../state/guide/done';
import { isMissed, type Question, questionsOf } from '../../state/guide/progress';
import { toLesson, toStep } from '../../state/place';
import type { UiState } from '../../state/ui-state';
import { card } from './entry';

export function coreSummary(answers: Record<string, boolean>): string {
  const all = LESSONS.slice(0, LECTURE).flatMap((lesson) => questionsOf(lesson, answers));
  const having = (wanted: Question['result']) =>
    all.filter(({ result }) => result === wanted).length;
  const [subject, open] = [
    `the ${all.length} questions in lessons 1 to ${LECTURE}`,
    having('unanswered'),
  ];
  if (open === all.length) return `This browser has recorded no answer to ${subject}.`;
  const rest = open > 0 ? ` No answer is recorded for the other ${open}.` : '';
  return `Of ${subject}, you answered ${having('correct')} correctly, and missed ${having('missed')}.${rest}`;
}

/** Opens a question, from which Next returns to the list. */
export function revise(ui: UiState, lesson: number, step: number): Promise<void> {
  ui.revisedStep = `${lesson}.${step}`;
  return ui.go(toStep(lesson, step));
}

export function revision(ui: UiState): TemplateResult {
  const answers = storedAnswers();
  const groups = LESSONS.map((lesson) => ({
    name: `${lesson.number}. ${splitTitle(lesson.title)[0]}`,
    entries: questionsOf(lesson, answers)
      .filter(isMissed)
      .map(({ step, text, setup }) => ({
        name: text,
        about: setup,
        status: `step ${step}`,
        open: () => ui.guard(revise(ui, lesson.number, step)),
      })),
  })).filter(({ entries }) => entries.length > 0);
  const advice = 'Open a question to try it again. A correct answer removes it from this list.';
  return html`<div class="standing"><p><b>${coreSummary(answers)}</b>
      ${groups.length > 0 ? advice : nothing}</p>
    <button class="go" @click=${ui.link({ page: { kind: 'practice', name: '' } })}
      >Practice with new questions</button>
    <button class="btn" @click=${ui.link(toLesson(LECTURE + 1))}>Lesson ${LECTURE + 1}</button></div>
    <div class="topics missed">${groups.map((group) => card(group))}</div>`;
}
