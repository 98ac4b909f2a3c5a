/**
 * The screens of a step. They are numbered from the step's own, 0, which has its `say`, its run and
 * its question. Those of `before` are negative. So whatever stored only a step means screen 0.
 */

import type { Screen, Step } from './format.ts';

/** A screen of a guide. `at` is its step, counted from 0. */
export interface Stop {
  at: number;
  screen: number;
}

/** Returns the screens of a step that Next goes through, in order; none if it skips the step. */
export type Route = (step: Step, at: number) => readonly number[];

export const screensOf = ({ before = [], after = [] }: Step): number[] =>
  [...before, null, ...after].map((_, index) => index - before.length);

/** A screen without a picture of its own has that of its step. */
export function screenOf(step: Step, number: number): Screen {
  const own = number < 0 ? step.before?.at(number) : step.after?.[number - 1];
  if (!own) return step;
  return own.look || own.table ? own : { ...own, look: step.look, table: step.table };
}

/** Returns the route's next screen (1) or previous one (-1), if it has one. */
export function stopBeside(
  steps: readonly Step[],
  from: Stop,
  by: 1 | -1,
  route: Route = screensOf,
): Stop | undefined {
  const stops = steps.flatMap((step, at) => route(step, at).map((screen) => ({ at, screen })));
  const isBeyond = ({ at, screen }: Stop) => by * (at - from.at || screen - from.screen) > 0;
  return by > 0 ? stops.find(isBeyond) : stops.findLast(isBeyond);
}
