/** Chooses the plainest of a few stories, and completes only those that could be it. */

import type { Story } from './story';

/** A story as far as a short replay shows it. Its beginning may lie minutes back. */
export interface Draft<T extends Story = Story> {
  /** The complete story has at least this many complications. */
  least: number;
  complete(): Promise<T | null>;
}

/** The most stories that are compared. */
const CANDIDATES = 4;

/**
 * Returns the first story with the fewest complications, among a draft and some that follow it.
 * No story can have fewer than `unavoidable`.
 */
export async function plainestOf<T extends Story, More>(
  first: Draft<T> & More,
  after: (draft: More) => Promise<(Draft<T> & More) | null> | null,
  unavoidable = 0,
): Promise<T | null> {
  const all: (Draft<T> & { story?: T | null })[] = [{ ...first }];
  let last: typeof first | null = first;
  for (;;) {
    const best = all.reduce((one, other) => (other.least < one.least ? other : one));
    if (last && all.length < CANDIDATES && best.least > unavoidable) {
      last = await after(last);
      if (last) all.push({ ...last });
    } else if (best.story === undefined) {
      best.story = await best.complete();
      best.least = best.story ? (best.story.complications ?? 0) : Infinity;
    } else return best.story;
  }
}
