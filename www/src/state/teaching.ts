/** Where a teacher is in a lecture or in the demonstration. */

/** It is stored with its place, so that a reload and Back resume it. */
export interface Teaching {
  /** Whether the lecture has only the lessons of `SHORT_LECTURE`. */
  isShortLecture?: boolean;
}
