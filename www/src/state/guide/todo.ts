/** What the guide wants to be done, in one line. */

import { plain, type Step } from '../content/format';
import type { Guide } from './guide';

export const END = 'You have reached the end of the tasks.';
const ANY_RING = 'Click a node and kill it, then put something in the cart';

export const taskOf = (step: Step): string => plain(step.do?.task ?? step.say);

export function lineOf({ step, shown, screen, phase, isList, scenario }: Guide): string {
  if (!step || phase === 'ready') return scenario.title ?? '';
  if (isList) return phase === 'over' ? END : taskOf(step);
  if (screen !== 0) return plain(shown?.say ?? '');
  if (phase === 'task' && step.do) return step.do.task;
  return phase === 'asked' && step.ask ? step.ask.question : plain(step.say);
}

/** What to try first, and what comes next once that is begun. */
export function toDo(guide: Guide): { texts: readonly string[]; half: string } {
  const { isList, steps, at } = guide;
  const texts = isList && guide.isOpen ? steps.map(taskOf) : [ANY_RING];
  return { texts, half: isList && at > 0 ? lineOf(guide) : '' };
}
