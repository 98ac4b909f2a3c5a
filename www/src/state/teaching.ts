/** Where a teacher is in a lecture or in the demonstration, and what a class needs of the latter. */

import type { Clicker } from './keys';
import type { Destination } from './place';

/** In the order in which they are asked. They are stored, so none may change its meaning. */
export const QUESTION_IDS = [
  'kill',
  'neighbour',
  'write',
  'detection',
  'recovery',
  'partition',
  'majority',
  'join',
] as const;

export type QuestionId = (typeof QUESTION_IDS)[number];

/** What a class votes on. */
export interface Ballot {
  lesson: string;
  /** Counted from 1. */
  step: number;
  question: string;
  choices: string[];
}

export interface RunAnswer {
  /** The index of the true choice, or -1 if there is none. */
  choice: number;
  /** What the run has shown. */
  reason: string;
}

export interface AskedQuestion {
  id: QuestionId;
  /** After an `ended` question, the page offers the endings. */
  phase: 'asked' | 'running' | 'answered' | 'ended';
  answer?: RunAnswer;
}

/** It is stored with its place, so that a reload and Back resume it. */
export interface Teaching {
  /** Whether the lecture has only the lessons of `SHORT_LECTURE`. */
  isShortLecture?: boolean;
  question?: AskedQuestion;
}

export interface OpenDemonstration {
  /** Absent while no question is on the screen. */
  readonly asked: (AskedQuestion & { ballot: Ballot }) | undefined;
  /** Returns null unless the demonstration is open. */
  clicker(): Clicker | null;
}

/** Starts the demonstration afresh, at one of its questions. */
export const toDemonstration = (id: QuestionId = 'kill'): Destination => ({
  subject: { kind: 'demonstration' },
  step: Math.max(0, QUESTION_IDS.indexOf(id)),
  isFresh: true,
});
