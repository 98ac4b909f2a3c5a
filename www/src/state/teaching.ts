/** Where a teacher is in a lecture or in the demonstration, and what a class needs of the latter. */

import type { Clicker } from './keys';
import type { Destination } from './place';

/** In the order of `step` in an address. They are stored, so none may change its meaning or place. */
export const QUESTION_IDS = [
  'kill',
  'neighbour',
  'write',
  'detection',
  'recovery',
  'partition',
  'majority',
  'join',
  'conflict',
] as const;

export type QuestionId = (typeof QUESTION_IDS)[number];

/** The clicker's path, in order. The rush is an optional ending beside it. */
export const PATH: readonly QuestionId[] = QUESTION_IDS.filter((id) => id !== 'join');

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
  /** After an `ended` question, the page shows a summary. */
  phase: 'asked' | 'running' | 'answered' | 'ended';
  /** Whether the teacher has gone back to the question, which opens no vote. */
  isRevisited?: boolean;
  answer?: RunAnswer;
  /** Set if a class resumes at an ending, whose run has yet to be opened. */
  isResumed?: boolean;
}

/** A slide of the lecture, which replaces the text of one step. */
export interface LectureSlide {
  name: 'outline' | 'summary' | 'closing';
  step: number;
}

/** It is stored with its place, so that a reload and Back resume it. */
export interface Teaching {
  /** Whether the lecture has only the steps of `LECTURE_PARTS`. */
  isShortLecture?: boolean;
  slide?: LectureSlide;
  question?: AskedQuestion;
}

/**
 * How a question changes the shop's ring. `no-hints` hides what would give a later answer away,
 * `last-replica` also circles the carts that are on both E and F, `handoff` counts nothing but
 * hints, and `zones` names the data centres.
 */
export type Framing = 'no-hints' | 'last-replica' | 'handoff' | 'zones';

export interface OpenDemonstration {
  /** Absent while no question is on the screen. */
  readonly asked: (AskedQuestion & { ballot: Ballot }) | undefined;
  /** Whether it shows only the picture and the question, without the shop's columns. */
  readonly isFolded: boolean;
  readonly framing: Framing | undefined;
  /** Whether the open story is the picture of an answer, which leaves the keys to the question. */
  readonly hasPicture: boolean;
  /** Whether the run is no longer the one that the question is about. */
  readonly isOnDetour: boolean;
  /** Returns null unless the demonstration is open. */
  clicker(): Clicker | null;
}

/** Starts the demonstration afresh, at one of its questions. */
export const toDemonstration = (id: QuestionId = 'kill'): Destination => ({
  subject: { kind: 'demonstration' },
  step: Math.max(0, QUESTION_IDS.indexOf(id)),
  isFresh: true,
});
