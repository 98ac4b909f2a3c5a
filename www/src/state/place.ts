/** Where the user is. The address, the title, the header, the layout and the view follow from it. */

export type LayoutName = 'learn' | 'explore';

/** What the stage shows. `own` is any run that is not built in, and `puzzles` is their list. */
export type Subject =
  | { kind: 'first-minute' | 'six-nodes' | 'shop' | 'puzzles' | 'own'; id?: undefined }
  | { kind: 'lesson' | 'puzzle' | 'scenario' | 'figure'; id: string };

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
export type Page = { kind: 'course' | 'scenarios' } | { kind: 'lab'; name: string } | PracticePage;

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
 * Where to go. A subject resumes where it was left. Without a subject and `load`, the stage keeps
 * its run, so `{}` only closes the page that covers it. An empty `draft` edits the run's own text.
 */
export interface Destination extends Partial<Place> {
  /** Opens the run. Unless a subject is given, it follows from the run. */
  load?(): unknown;
  /** Starts the subject from its beginning. */
  isFresh?: boolean;
  /** The step, counted from 0, at which a guide opens if it is not resumed. */
  step?: number;
  /** Whether a lesson is shown as a lecture. By default, a lecture continues. */
  isPresented?: boolean;
  /** Set by Back, Forward and a page load: the id of the history entry's run, or else empty. */
  run?: string;
}

export const OWN: Subject = { kind: 'own' };

export const isSameSubject = (one: Subject, other: Subject): boolean =>
  one.kind === other.kind && one.id === other.id;

export const toLesson = (number: number): Destination => ({
  subject: { kind: 'lesson', id: String(number) },
});
