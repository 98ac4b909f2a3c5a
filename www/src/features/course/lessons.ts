/** The lessons as entries, with the reader's progress. */

import type { App } from '../../state/app';
import { UNITS } from '../../state/content/catalogue';
import { LECTURE, LESSONS, type Lesson } from '../../state/content/lessons';
import { splitTitle } from '../../state/content/scenarios';
import { storedProgress } from '../../state/guide/done';
import { lessonToContinue, progressOf } from '../../state/guide/progress';
import { toLesson } from '../../state/place';
import type { Entry, Group } from './entry';

type Deps = Pick<App, 'ui'>;

export interface Course {
  units: Group[];
  /** Such as "5 of 13 lessons done". */
  summary: string;
  /** The recommended order. */
  path: string;
  /** Absent when all lessons are done. */
  next?: Entry;
  lecture: Entry;
}

export function courseOf(app: Deps): Course {
  const stored = storedProgress();
  const upcoming = lessonToContinue(LESSONS, stored);
  const entryOf = (lesson: Lesson): Entry => {
    const { number, title, note, terms, steps, minutes } = lesson;
    const { state, step } = progressOf(lesson, stored);
    const [name, about] = splitTitle(title);
    const status = step > 1 ? `step ${step} of ${steps}` : 'started';
    return {
      name: `${number}. ${name}`,
      about,
      keywords: `lesson ${note} ${terms.join(' ')}`,
      status: state === 'new' ? `${minutes} min` : status,
      isDone: state === 'done',
      isCurrent: lesson === upcoming,
      open: app.ui.link({ ...toLesson(number), step: step - 1 }),
    };
  };
  const states = LESSONS.map((lesson) => progressOf(lesson, stored).state);
  const done = states.filter((state) => state === 'done').length;
  const verb = states.every((state) => state === 'new') ? 'Start' : 'Continue';
  const next = upcoming && entryOf(upcoming);
  return {
    units: UNITS.map(({ name, lessons }) => ({ name, entries: lessons.map(entryOf) })),
    summary: `${done} of ${LESSONS.length} lessons done`,
    path: `Take them in order. 1 to ${LECTURE} are the core, and fit one lecture.`,
    next: next && { ...next, name: `${verb}: ${next.name}` },
    lecture: lectureOf(app),
  };
}

function lectureOf(app: Deps): Entry {
  const minutes = LESSONS.slice(0, LECTURE).reduce((sum, lesson) => sum + lesson.minutes, 0);
  return {
    name: 'Present a lecture',
    about: `Lessons 1 to ${LECTURE} for a projector, about ${minutes} minutes`,
    keywords: 'teach',
    open: app.ui.link({ ...toLesson(1), isFresh: true, isPresented: true }),
  };
}
