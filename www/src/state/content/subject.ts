/** What a run is opened as. Every load states it, because a title can be copied or changed. */

/** What the stage shows. `own` is any run that is not built in, and `puzzles` is their list. */
export type Subject =
  | { kind: 'first-minute' | 'six-nodes' | 'shop' | 'demonstration' | 'puzzles'; id?: undefined }
  // A lesson's copy is a place of its own, so that it does not replace the visitor's whiteboard.
  | { kind: 'whiteboard'; id?: 'copy' }
  // `lesson` is set for a link to another version of that lesson, from which the course continues.
  | { kind: 'own'; id?: 'whole-run'; lesson?: string }
  | { kind: 'lesson' | 'puzzle' | 'scenario' | 'figure'; id: string };

export const OWN: Subject = { kind: 'own' };
export const WHITEBOARD: Subject = { kind: 'whiteboard' };

export const isSameSubject = (one: Subject, other: Subject): boolean =>
  one.kind === other.kind && one.id === other.id;

/** A figure and the list of puzzles are views that have the six nodes behind them. */
export const isOnSixNodes = ({ kind }: Subject): boolean =>
  kind === 'six-nodes' || kind === 'figure' || kind === 'puzzles';

/** Returns the id of the lesson that a subject counts as in the course. */
export function lessonIdOf(subject: Subject): string | undefined {
  if (subject.kind === 'own') return subject.lesson;
  return subject.kind === 'lesson' ? subject.id : undefined;
}

/** Whether it counts towards a learner's progress. */
export const isInCourse = (subject: Subject): boolean =>
  subject.kind === 'puzzle' || lessonIdOf(subject) !== undefined;

/**
 * Returns the subject of a rerun with another seed or other settings. Free play and the
 * demonstration keep theirs. Any other rerun gets none, and so opens as the user's own scenario.
 */
export const subjectOfRerun = (subject: Subject): Subject | undefined =>
  ['first-minute', 'whiteboard', 'demonstration'].includes(subject.kind) || isOnSixNodes(subject)
    ? subject
    : undefined;
