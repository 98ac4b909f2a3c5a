/** Estimates how long a lesson takes. */

import { FIGURES, type Step, withAsk, wordsOf } from './format';

/** Many read in a second language, and look at the ring between two sentences. */
const WORDS_A_MINUTE = 100;
const ASK_MIN = 0.25;
const TASK_MIN = 2;
const FIGURE_MIN = 0.75;

/** Returns the minutes that a person needs for all screens of these steps. */
export function minutesOf(steps: readonly Step[]): number {
  let minutes = 0;
  let now = 0;
  for (const step of steps.map(withAsk)) {
    const { look, from_ms, at_ms, ask, do: task, with: settings, recap = [] } = step;
    const screens = [...(step.before ?? []), step, ...(step.after ?? [])];
    const texts = screens.flatMap(({ say, prompt }) => (prompt ? [say, prompt] : say));
    now = from_ms ?? (settings ? 0 : now);
    const end = at_ms ?? now;
    const asked = ask ? [ask.question, ...ask.choices.map(({ text }) => text), ask.right] : [];
    minutes +=
      wordsOf([...texts, ...asked, ...recap].join(' ')) / WORDS_A_MINUTE +
      (end - now) / (look?.speed_ms ?? 100) / 60;
    minutes += (ask ? ASK_MIN : 0) + (task ? TASK_MIN : 0);
    if (!ask && FIGURES.includes(look?.view)) minutes += FIGURE_MIN;
    now = end;
  }
  return Math.max(1, Math.round(minutes));
}
