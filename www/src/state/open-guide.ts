/** Opens a lesson or a guided scenario, at its first step or at a later one. */

import type { App } from './app';
import type { ScenarioJson } from './content/scenarios';

type Deps = Pick<App, 'run' | 'guide' | 'past'>;

/** A step takes at most a prediction, its run and Next. */
const MOVES_PER_STEP = 3;

/**
 * `at` counts from 0. Later steps build on the runs of earlier ones, so those run unseen, each task
 * with its reference solution.
 */
export async function openGuide(app: Deps, scenario: ScenarioJson, at = 0): Promise<void> {
  const { run, guide, past } = app;
  if (!guide.isLesson && run.acted) past.leave();
  await guide.open(scenario);
  const isBehind = () => guide.scenario === scenario && guide.at < at && !guide.isLast;
  for (let moves = 0; isBehind() && moves < MOVES_PER_STEP * at; moves++) {
    if (guide.phase === 'asked') await guide.choose(-1);
    await (guide.phase === 'task' ? guide.skip() : guide.next());
  }
}
