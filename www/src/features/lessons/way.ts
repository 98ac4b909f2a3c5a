/** The way through: all lessons in order, what is done of them, and how long they take. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { paperLink } from '../../state/content/format';
import type { Lesson } from '../../state/content/lessons';
import { stepsDone } from '../../state/guide/done';
import { sign } from '../../ui/sign';

type Deps = Pick<App, 'guide'>;

/** The lessons whose title, note or terms contain all these words. "CAP" is not "capacity". */
export function fitting(lessons: readonly Lesson[], search: string): readonly Lesson[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const having = (fits: (text: string, word: string) => boolean) =>
    lessons.filter(({ title, note, terms }) => {
      const text = `lesson ${title} ${note} ${terms.join(' ')}`.toLowerCase();
      return words.every((word) => fits(text, word));
    });
  const exact = having((text, word) => text.split(/[^\w-]+/).includes(word));
  const isAbbreviation = exact.length > 0 && words.every((word) => word.length <= 3);
  return isAbbreviation ? exact : having((text, word) => text.includes(word.replace(/s$/, '')));
}

/** A lesson that was finished under its former title stays finished. */
export function statusOf({ title, steps, minutes, former }: Lesson, doneOf = stepsDone): string {
  const done = doneOf(title);
  const doneBefore = former && former[0] !== title ? doneOf(former[0]) : 0;
  if (done >= steps || (former && doneBefore >= former[1])) return 'done';
  return done ? `step ${done} of ${steps}` : doneBefore ? 'started' : `${minutes} min`;
}

export function lessonsPart(
  app: Deps,
  lessons: readonly Lesson[],
  choose: (lesson: Lesson) => void,
): TemplateResult | typeof nothing {
  if (!lessons.length) return nothing;
  const [first] = lessons;
  const teach = () => {
    if (first) choose(first);
    app.guide.present(true);
  };
  // A search leaves only some of the lessons.
  const isWhole = lessons[6]?.number === 7;
  const minutes = lessons.slice(0, 7).reduce((sum, lesson) => sum + lesson.minutes, 0);
  return html`<h3>Lessons</h3><section class="offers">
    ${
      isWhole
        ? html`<button class="offer" @click=${teach}><b>Teach this tomorrow</b>
          <span>Lessons 1 to 7 as one lecture for a projector, about ${minutes} minutes</span>
        </button>`
        : nothing
    }
    <ol>${lessons.map((lesson) => html`<li class="taught">${row(app, lesson, choose)}</li>`)}</ol>
    </section>`;
}

function row(app: Deps, lesson: Lesson, choose: (lesson: Lesson) => void): TemplateResult {
  const { number, title, note, papers } = lesson;
  const status = statusOf(lesson);
  const isHere = app.guide.isOpen && app.guide.scenario.title === title;
  const state = status === 'done' ? html`${sign('ok')} done` : status;
  return html`<button class="offer lessonrow" aria-current=${isHere ? 'true' : nothing}
    @click=${() => choose(lesson)}><b>${number}. ${title}</b>
    <span>${note.replace(/ The paper, section.*/, '')} <i>${state}</i></span></button>
    <span class="secs">${papers.map(
      (paper) => html`<a class="sec" href=${paperLink()} target="_blank" rel="noreferrer"
        ><span class="unseen">The paper, section </span>§${paper}</a>`,
    )}</span>`;
}
