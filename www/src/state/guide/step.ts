/** What follows from a step's fields alone. */

import { type Goal, keyIn, type Look, type Step } from '../content/format';
import type { ScenarioJson } from '../content/scenarios';

/** How far ahead a goal without a deadline is looked for. */
export const SIGHT_MS = 60_000;

/** Where time stops when the step, or its task's solution, runs from `now`. */
export function goalOf(step: Step | undefined, now: number): Goal {
  const { at_ms, until, do: task } = step ?? {};
  if (!until || (at_ms !== undefined && !task)) return { until, at_ms };
  return { until, at_ms: Math.max(now, task?.solution?.at(-1)?.at_ms ?? 0) + SIGHT_MS };
}

/** A question may hide its key, which would give the answer away. It appears with the answer. */
export function revealedBy({ look, ask }: Step, truth: number): Look | null {
  const key = keyIn(ask?.choices[truth]?.when ?? {});
  return key && !look?.key && !look?.node && !look?.op ? { view: look?.view, key } : null;
}

/** What makes two runs of one scenario differ before anybody acts. */
export const ringOf = ({ seed, config }: ScenarioJson): string => JSON.stringify([seed, config]);

/** Whether the field at this path decides which choice of a step's prediction is true. */
export const decidesVerdict = (path: string, at: number): boolean =>
  ['ask.choices', 'until'].some((field) => path.startsWith(`guide[${at}].${field}`));
