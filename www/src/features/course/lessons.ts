/** The lessons as entries, with the reader's progress. */

import type { App } from '../../state/app';
import { UNITS } from '../../state/content/catalogue';
import { LECTURE, LESSONS, type Lesson } from '../../state/content/lessons';
import { splitTitle } from '../../state/content/scenarios';
import { storedAnswers, storedLaterSteps, storedProgress } from '../../state/guide/done';
import { isMissed, lessonToContinue, progressOf, questionsOf } from '../../state/guide/progress';
import { storedOpenSteps } from '../../state/open-step';
import { toLesson } from '../../state/place';
import type { Entry, Group } from './entry';

type Deps = Pick<App, 'ui'>;

export const CORE_MINUTES = LESSONS.slice(0, LECTURE).reduce(
  (sum, lesson) => sum + lesson.minutes,
  0,
);

export interface Course {
  units: Group[];
  /** Such as "5 of 13 lessons done". */
  summary: string;
  /** How long the core takes. */
  path: string;
  /** The number of questions whose latest answer was wrong. */
  missed: number;
  isStarted: boolean;
  /** Absent when all lessons are done. */
  next?: Entry;
}

export function courseOf(app: Deps): Course {
  const [stored, laterSteps, answers] = [storedProgress(), storedLaterSteps(), storedAnswers()];
  const openSteps = storedOpenSteps();
  const missedIn = (lesson: Lesson) => questionsOf(lesson, answers).filter(isMissed).length;
  const upcoming = lessonToContinue(LESSONS, stored);
  const entryOf = (lesson: Lesson): Entry => {
    const { number, title, note, terms, steps, minutes } = lesson;
    const { state, step: taken } = progressOf(lesson, stored);
    const [name, about] = splitTitle(title);
    const missed = missedIn(lesson);
    const reached = Number(stored[title]) || 0;
    const step = state === 'started' && openSteps[title] === reached + 1 ? reached + 1 : taken;
    const later = laterSteps[title]?.filter((one) => one > reached && one <= steps) ?? [];
    // The reader goes on to the lesson's end, and then returns to what is missing.
    const onward = state === 'done' || later.includes(steps) ? step : Math.max(step, ...later);
    const inOrder = step > 1 ? `step ${step} of ${steps}` : 'started';
    const status = {
      new: `${minutes} min`,
      started: later.length > 0 ? `${reached + later.length} of ${steps} steps` : inOrder,
      done: `${missed} to revise`,
    }[state];
    return {
      name: `${number}. ${name}`,
      about,
      keywords: `lesson ${note} ${terms.join(' ')}`,
      status,
      isDone: state === 'done',
      keepsStatus: missed > 0,
      isCurrent: lesson === upcoming,
      open: app.ui.link({ ...toLesson(number), step: onward - 1 }),
    };
  };
  const states = LESSONS.map((lesson) => progressOf(lesson, stored).state);
  const done = states.filter((state) => state === 'done').length;
  const isStarted = states.some((state) => state !== 'new');
  const verb = isStarted ? 'Continue' : 'Start';
  const next = upcoming && entryOf(upcoming);
  return {
    units: UNITS.map(({ name, lessons }) => ({ name, entries: lessons.map(entryOf) })),
    summary: `${done} of ${LESSONS.length} lessons done`,
    path: `The core, 1 to ${LECTURE}, takes ${CORE_MINUTES} minutes.`,
    missed: LESSONS.reduce((sum, lesson) => sum + missedIn(lesson), 0),
    isStarted,
    next: next && { ...next, name: `${verb}: ${next.name}` },
  };
}
