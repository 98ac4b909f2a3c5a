/** Stores how far a reader has come in each lesson, and their answers, in this browser. */

import { isStepList, withGapsClosed } from '../../../shared/practice/lesson-steps.ts';
import { ANSWERS_KEY, LATER_STEPS_KEY, LESSONS_KEY } from '../content/storage-keys';

function read<Value>(key: string): Record<string, Value> {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(key) ?? '{}');
    return typeof stored === 'object' && stored ? (stored as Record<string, Value>) : {};
  } catch {
    // Some browsers store nothing for a page in a frame, or from a file.
    return {};
  }
}

function write(key: string, table: object): void {
  try {
    localStorage.setItem(key, JSON.stringify(table));
  } catch {
    // The lesson works without storage.
  }
}

/** Returns the furthest step of each guide by its title, with the latest one last. */
export const storedProgress = (): Record<string, number> => read(LESSONS_KEY);

/** Returns, by title, the steps that were taken after one that was not. */
export function storedLaterSteps(): Record<string, number[]> {
  const entries = Object.entries(read<number[]>(LATER_STEPS_KEY));
  return Object.fromEntries(entries.filter(([, steps]) => isStepList(steps)));
}

export function keepDone(title: string, step: number): void {
  const [{ [title]: reached = 0, ...others }, later] = [storedProgress(), storedLaterSteps()];
  const { lessons, laterSteps } = withGapsClosed({
    lessons: { ...others, [title]: reached },
    laterSteps: { ...later, [title]: [...(later[title] ?? []), step] },
  });
  write(LESSONS_KEY, lessons);
  write(LATER_STEPS_KEY, laterSteps);
}

/** Returns whether the latest answer was correct, by lesson and step, such as `6.4`. */
export const storedAnswers = (): Record<string, boolean> => read(ANSWERS_KEY);

export const keepAnswer = (lesson: string, step: number, isCorrect: boolean): void =>
  write(ANSWERS_KEY, { ...storedAnswers(), [`${lesson}.${step}`]: isCorrect });
