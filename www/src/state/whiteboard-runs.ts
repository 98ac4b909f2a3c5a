/** The ways to the simulated whiteboard, and back to a lesson. Load it after the first paint. */

import whiteboard from '../../content/whiteboard.json';
import { UNTIL_MS_MAX } from '../../shared/generated/limits';
import { ROUNDING_MS } from '../engine/actions';
import type { App } from './app';
import type { ScenarioJson } from './content/scenarios';
import { type Subject, WHITEBOARD } from './content/subject';
import { type Origin, originOf } from './whiteboard-origin';

type Deps = Pick<App, 'run' | 'ui' | 'actions' | 'playback'>;
type Script = NonNullable<ScenarioJson['script']>;

/** It is a place of its own, so that it does not replace the visitor's own scenario. */
const WHOLE_RUN: Subject = { kind: 'own', id: 'whole-run' };

export const NEW_WHITEBOARD: ScenarioJson = whiteboard;

/** Returns the actions of the open run up to the present. */
export function actionsSoFar({ kept, frame }: App['run']): Script {
  const { script = [] } = JSON.parse(kept) as ScenarioJson;
  return script
    .filter((entry) => entry.at_ms <= frame.now + ROUNDING_MS && !('expect' in entry))
    .sort((one, other) => one.at_ms - other.at_ms);
}

/** Opens a run at a time. Its whole script counts as the visitor's own actions. */
export async function restoreWhiteboard(
  { actions }: Pick<App, 'actions'>,
  scenario: ScenarioJson,
  at_ms: number,
  subject: Subject = WHITEBOARD,
): Promise<void> {
  const saved = { name: scenario.title ?? '', scenario: JSON.stringify(scenario), given: 0, at_ms };
  await actions.restore({ ...saved, subject });
}

export async function startWhiteboard(app: Deps, subject = WHITEBOARD): Promise<void> {
  await app.actions.load(NEW_WHITEBOARD, subject);
  app.playback.play();
}

/** Goes to a new whiteboard that has this ring, and the actions and the time of the open run. */
function continueOn(app: Deps, ring: ScenarioJson, origin?: Origin): Promise<void> {
  const { run, ui, playback } = app;
  const scenario = { ...ring, script: actionsSoFar(run) };
  const { now } = run.frame;
  const { key } = ui.selection;
  const subject: Subject = origin ? { kind: 'whiteboard', id: 'copy' } : WHITEBOARD;
  const load = async (): Promise<void> => {
    await restoreWhiteboard(app, scenario, now, subject);
    ui.asked = { origin };
    if (key) ui.select({ tab: 'key', key });
    playback.play();
  };
  return ui.go({ subject, layout: 'explore', view: '', load });
}

/** Replays the first minute's actions on a new whiteboard. */
export const continueFirstMinute = (app: Deps): Promise<void> => continueOn(app, NEW_WHITEBOARD);

/** Opens a copy of the run, without its guide and its later script. */
export async function copyRun(app: Deps & Pick<App, 'guide' | 'past'>): Promise<void> {
  const { run, ui, guide, past } = app;
  const { subject, layout, view } = ui.place;
  const { guide: steps, detours, search, ...scenario } = JSON.parse(run.kept) as ScenarioJson;
  const { note, ...ring } = scenario;
  const noun = guide.isLesson ? 'lesson' : run.source.search ? 'puzzle' : 'example';
  const origin = {
    label: guide.lesson ? `Back to lesson ${guide.lesson}` : `Back to the ${noun}`,
    to: { subject, layout, view, run: past.id, isPresented: guide.isPresented },
    whole: { scenario, at_ms: run.frame.now },
  };
  await continueOn(app, { ...ring, title: NEW_WHITEBOARD.title, until_ms: UNTIL_MS_MAX }, origin);
}

/** Opens the run of which the whiteboard is a copy, with its later script and a timeline. */
export async function showWholeRun(app: Deps): Promise<void> {
  const { ui, actions, playback } = app;
  const { whole, ...origin } = originOf(app) ?? {};
  if (!whole) return;
  const { key } = ui.selection;
  const load = async (): Promise<void> => {
    ui.asked = { origin };
    await actions.load(whole.scenario, WHOLE_RUN);
    await playback.seek(whole.at_ms);
    if (key) ui.select({ tab: 'key', key });
  };
  await ui.go({ subject: WHOLE_RUN, layout: 'explore', view: '', load });
}
