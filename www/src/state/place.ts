/** Where the user is. The address, the title, the header, the layout and the view follow from it. */

import type { Subject } from './content/subject';

export const SLIDE_NAMES = ['outline', 'summary', 'closing'] as const;
export type SlideName = (typeof SLIDE_NAMES)[number];

export type LayoutName = 'learn' | 'explore';

/** `name` is empty for endless practice; or `problem`, `set`, `progress`, or the name of a set. */
export interface PracticePage {
  kind: 'practice';
  name: string;
  /** Its number in the set, or `KIND.SEED`. */
  question?: string;
  /** Whether the question's run is shown. */
  isWatching?: boolean;
}

/** A page covers the stage, which waits behind it. A lab's name is `cart`, or a file's address. */
export type Page =
  { kind: 'course' | 'scenarios' | 'revise' } | { kind: 'lab'; name: string } | PracticePage;

export interface Place {
  readonly subject: Subject;
  readonly layout: LayoutName;
  /** The id of the view; empty for the ring. */
  readonly view: string;
  /** The id of the draft that is open in the editor, or null while the editor is closed. */
  readonly draft: string | null;
  readonly page: Page | null;
}

/**
 * Where to go. A subject resumes where it was left. Without a subject, the stage keeps
 * its run, so `{}` only closes the page that covers it. An empty `draft` edits the run's own text.
 */
export type Destination = Partial<Place> & Options & (Load | { load?: undefined });

/** Opens a particular run of a subject, instead of its usual one. */
interface Load {
  subject: Subject;
  load(): unknown;
}

interface Options {
  /** Starts the subject from its beginning. */
  isFresh?: boolean;
  /** Changes the stage behind a page, which stays open. */
  keepsPage?: boolean;
  /** Forgets where lessons and puzzles were left, because another learner takes over. */
  forgetsCourse?: boolean;
  /** The step, counted from 0, at which a guide opens if it is not resumed. */
  step?: number;
  /** Which of that step's screens then opens, counted from 0. */
  screen?: number;
  /** Whether a lesson is shown as a lecture. By default, a lecture continues. */
  isPresented?: boolean;
  /** Whether a lesson that starts belongs to the lecture of 45 minutes. */
  isShortLecture?: boolean;
  /** The slide that this lecture shows in place of the step. */
  slide?: SlideName;
  /** The bookmark of a story to open, or null for none. By default, a place resumes its story. */
  story?: object | null;
  /** Set by Back, Forward and a page load: the id of the history entry's run, or else empty. */
  run?: string;
}

export const toLesson = (number: number): Destination => ({
  subject: { kind: 'lesson', id: String(number) },
});

/** Opens a step, counted from 1, with its question unanswered. */
export const toStep = (lesson: number, step: number): Destination => ({
  ...toLesson(lesson),
  step: step - 1,
  isFresh: true,
});

export const TO_SHOP: Destination = { subject: { kind: 'shop' }, layout: 'explore' };
