/** Opens a lesson or a guided scenario, at its first step or at a later one. */

import type { App } from './app';
import type { ScenarioJson } from './content/scenarios';
import { screensOf } from './content/screens';

type Deps = Pick<App, 'run' | 'guide' | 'past'>;

/** `at` counts from 0. */
export async function openGuide(app: Deps, scenario: ScenarioJson, at = 0): Promise<void> {
  const { run, guide, past } = app;
  if (!guide.isLesson && run.acted) past.leave();
  await guide.open(scenario, at, screensOf);
}
