/** The steps of each lesson that a reader has taken, in any order. Steps are counted from 1. */

export interface LessonSteps {
  /** By title: up to which step all were taken. The latest lesson is the last. */
  lessons: Record<string, number>;
  /** By title: the steps taken after a gap. */
  laterSteps: Record<string, number[]>;
}

/** Moves into `lessons` the steps that no longer follow a gap. */
export function withGapsClosed(steps: LessonSteps): LessonSteps {
  const lessons = new Map(Object.entries(steps.lessons));
  const laterSteps = Object.entries(steps.laterSteps).flatMap(([title, taken]) => {
    let reached = Number(lessons.get(title)) || 0;
    while (taken.includes(reached + 1)) reached += 1;
    lessons.set(title, reached);
    const later = [...new Set(taken)].filter((step) => step > reached);
    return later.length > 0 ? [[title, later] as const] : [];
  });
  return { lessons: Object.fromEntries(lessons), laterSteps: Object.fromEntries(laterSteps) };
}

export const isStepList = (value: unknown): value is number[] =>
  Array.isArray(value) && value.every((step) => Number.isSafeInteger(step) && step > 0);
