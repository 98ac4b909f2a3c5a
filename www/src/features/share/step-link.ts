/** The short address of a built-in lesson's screen, and whether it shows what the user sees. */

import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import { screensOf } from '../../state/content/screens';
import { hasOwnCommands } from '../../state/guide/solution';

type Deps = Pick<App, 'run' | 'ui' | 'guide'>;

/** Returns undefined outside a built-in lesson. */
export function stepQuery({ run: { subject }, guide }: Deps): string | undefined {
  if (subject.kind !== 'lesson' || !guide.isLesson) return undefined;
  const screen = guide.step ? screensOf(guide.step).indexOf(guide.screen) : 0;
  const part = (name: string, index: number) => (index > 0 ? `&${name}=${index + 1}` : '');
  return `?lesson=${subject.id}${part('step', guide.at)}${part('screen', screen)}`;
}

/** Answers and reference solutions are no change, but commands and a figure's settings are. */
export function isLessonUnchanged(app: Deps): boolean {
  const { run, ui, guide } = app;
  const hasCommands = hasOwnCommands(run.kept, guide);
  const isOwnView = ui.offers().leader === 'lesson' && guide.views.includes(ui.view || 'ring');
  return isOwnView && !hasCommands && !guide.isFresh && !ui.figure?.isChanged;
}

/** Returns the lesson that is open in the editor, as its author has written it. */
export function editedLesson({ run, ui, guide }: Deps): ScenarioJson | undefined {
  if (ui.place.draft === null) return undefined;
  // A lesson that has begun changes the run, by its settings and its solutions.
  const scenario = guide.isLesson ? guide.scenario : (JSON.parse(run.kept) as ScenarioJson);
  return scenario.guide ? scenario : undefined;
}
