/** When a lesson opens, holds and ends a vote. Going back and forth never begins a second one. */

import type { App } from '../../state/app';
import { LESSONS } from '../../state/content/lessons';
import { isInShortLecture, slideOfLecture } from '../../state/lecture-place';
import type { Polls, Question } from './polls';

type Deps = Pick<App, 'ui' | 'guide'>;

export const isAsking = ({ phase, isIntro }: Deps['guide']): boolean =>
  phase === 'asked' && !isIntro;

/** Returns the question of a step, counted from 0, whether or not it has been answered. */
export function questionAt({ steps, scenario }: Deps['guide'], at: number): Question | null {
  const ask = steps[at]?.ask;
  if (!ask) return null;
  const choices = ask.choices.map(({ text }) => text);
  return { lesson: scenario.title ?? '', step: at + 1, question: ask.question, choices };
}

/** Whether the presenter has gone back from this question, so that Next leads to it again. */
function isAhead({ lesson, step }: Question, app: Deps): boolean {
  const { scenario, at, isIntro } = app.guide;
  if (lesson === (scenario.title ?? '')) return at + 1 < step || (at + 1 === step && isIntro);
  const { number = 0 } = LESSONS.find(({ title }) => title === lesson) ?? {};
  return isInShortLecture(app) && Number(app.guide.lesson) < number;
}

/** Brings the polls up to date with the lesson. Returns true on a change. */
export function followLesson(polls: Polls, app: Deps): boolean {
  const { guide } = app;
  const asked = isAsking(guide) && !slideOfLecture(app) ? questionAt(guide, guide.at) : null;
  const due = polls.isHolding(asked) || !polls.hasVoted(asked) ? asked : null;
  const isWaiting = !due && polls.held !== undefined && isAhead(polls.held, app);
  let hasChanged = !isWaiting && polls.follow(due);
  // A jump over a question also decides it.
  for (const [at, trace] of guide.traces.slice(0, guide.at + 1).entries()) {
    const truth = trace?.truth ?? -1;
    if (truth >= 0 && polls.reveal(questionAt(guide, at), truth)) hasChanged = true;
  }
  return hasChanged;
}
