/** The reader's progress through the course, from what this browser has stored. */

import { plain, withoutExamLabel } from '../content/format';
import type { Lesson } from '../content/lessons';

/** The furthest step of each guide by its title, with the latest one last. */
type Stored = Readonly<Record<string, number>>;

export interface Progress {
  state: 'new' | 'started' | 'done';
  /** The step to continue at, counted from 1. */
  step: number;
}

/** A lesson that was finished under its former title stays finished. */
export function progressOf({ title, steps, former }: Lesson, stored: Stored): Progress {
  const reached = Number(stored[title]) || 0;
  const before = former && former[0] !== title ? Number(stored[former[0]]) || 0 : 0;
  if (reached >= steps || (former && before >= former[1])) return { state: 'done', step: 1 };
  return { state: title in stored || before ? 'started' : 'new', step: Math.max(1, reached) };
}

/** Returns the latest lesson if it is unfinished, or else the next unfinished one. */
export function lessonToContinue(lessons: readonly Lesson[], stored: Stored): Lesson | undefined {
  const read = Object.keys(stored).map((title) => lessons.findIndex((one) => one.title === title));
  const latest = read.filter((at) => at >= 0).at(-1) ?? 0;
  const onwards = [...lessons.slice(latest), ...lessons.slice(0, latest)];
  return onwards.find((lesson) => progressOf(lesson, stored).state !== 'done');
}

export interface Question {
  /** Counted from 1. */
  step: number;
  text: string;
  /** The situation that it asks about. */
  setup: string;
  result: 'correct' | 'missed' | 'unanswered';
}

/** Returns a lesson's predictions and exam questions, each with the result of its latest answer. */
export function questionsOf(
  { number, scenario }: Lesson,
  answers: Readonly<Record<string, boolean>>,
): Question[] {
  return (scenario.guide ?? []).flatMap(({ say, ask, quiz }, at): Question | [] => {
    const [text, answer] = [(quiz ?? ask)?.question, answers[`${number}.${at + 1}`]];
    const result = answer === undefined ? 'unanswered' : answer ? 'correct' : 'missed';
    return text
      ? { step: at + 1, text: plain(text), setup: plain(withoutExamLabel(say)), result }
      : [];
  });
}

export const isMissed = ({ result }: Question): boolean => result === 'missed';
