/** Lets a stored class keep its votes on a question whose words have changed, but not its meaning. */

import reworded from './reworded.json' with { type: 'json' };

/** The present text of each question and choice, by its text in an earlier release. */
const REWORDED = new Map<string, string>(Object.entries(reworded));

/** Returns the stored text if it is one of the `current` ones, or else what has replaced it. */
export const currentWording = (stored: string, current: readonly string[]): string =>
  current.includes(stored) ? stored : (REWORDED.get(stored) ?? stored);
