/** The way through: all lessons in order, what is done of them, and how long they take. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { paperLink } from '../../state/content/format';
import type { Lesson } from '../../state/content/lessons';
import { stepsDone } from '../../state/guide/done';
import { sign } from '../../ui/sign';

type Deps = Pick<App, 'guide'>;

/** Those that have all these words somewhere. */
export function fitting(lessons: readonly Lesson[], search: string): readonly Lesson[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  return lessons.filter(({ title, note }) => {
    const text = `lesson ${title} ${note}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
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
  const isWhole = first?.number === 1;
  return html`<h3>Lessons</h3><section class="offers">
    ${
      isWhole
        ? html`<button class="offer" @click=${teach}><b>Teach this tomorrow</b>
          <span>Lessons 1 to 7 as one lecture on the wall, about 45 minutes</span>
        </button>`
        : nothing
    }
    <ol>${lessons.map((lesson) => html`<li class="taught">${row(app, lesson, choose)}</li>`)}</ol>
    </section>`;
}

function row(app: Deps, lesson: Lesson, choose: (lesson: Lesson) => void): TemplateResult {
  const { number, title, note, minutes, steps, papers } = lesson;
  const done = stepsDone(title);
  const isHere = app.guide.isOpen && app.guide.scenario.title === title;
  const state =
    done >= steps ? html`${sign('ok')} done` : done ? `step ${done} of ${steps}` : `${minutes} min`;
  return html`<button class="offer lessonrow" aria-current=${isHere ? 'true' : nothing}
    @click=${() => choose(lesson)}><b>${number}. ${title}</b>
    <span>${note.replace(/ The paper, section.*/, '')} <i>${state}</i></span></button>
    <span class="secs">${papers.map(
      (paper) => html`<a class="sec" href=${paperLink()} target="_blank" rel="noreferrer"
        ><span class="unseen">The paper, section </span>§${paper}</a>`,
    )}</span>`;
}
