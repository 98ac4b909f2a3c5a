/** The vote counts of classes that were not ended. They name nobody, so they outlast the key. */

import type { Poll } from './polls';

const KEY = 'dynamo-playground.votes';
const CLASSES_MAX = 10;

/** Oldest first. */
export function earlierVotes(): { code: string; polls: Poll[] }[] {
  try {
    return JSON.parse(localStorage.getItem(KEY) ?? '[]').filter(({ polls }: { polls: unknown }) =>
      Array.isArray(polls),
    );
  } catch {
    return [];
  }
}

/** Replaces the counts of a class. Without any polls, it deletes them. */
export function storeVotes(code: string, polls: Poll[]): void {
  const others = earlierVotes().filter((one) => one.code !== code);
  const all = polls.length > 0 ? [...others, { code, polls }] : others;
  try {
    if (all.length === 0) localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, JSON.stringify(all.slice(-CLASSES_MAX)));
  } catch {
    // The counts then last only as long as the class.
  }
}
