/** The ways to the simulated whiteboard, and back to a lesson. Load it after the first paint. */

import whiteboard from '../../content/whiteboard.json';
import { UNTIL_MS_MAX } from '../../shared/generated/limits';
import { ROUNDING_MS } from '../engine/actions';
import type { App } from './app';
import type { ScenarioJson } from './content/scenarios';
import { type Subject, WHITEBOARD } from './content/subject';
import type { Destination } from './place';

type Deps = Pick<App, 'run' | 'ui' | 'actions' | 'playback'>;
type Script = NonNullable<ScenarioJson['script']>;

export const NEW_WHITEBOARD: ScenarioJson = whiteboard;

/** The lesson of which a whiteboard is a copy. */
export interface Origin {
  label: string;
  to: Destination;
}

/** It is stored with the place, so that it survives a reload. */
export const originOf = ({ ui }: Pick<App, 'ui'>): Origin | undefined =>
  ui.asked.origin as Origin | undefined;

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

/** Opens a copy of a lesson's run, without its guide and its later script. */
export async function copyLesson(app: Deps & Pick<App, 'guide' | 'past'>): Promise<void> {
  const { run, ui, guide, past } = app;
  const { guide: steps, detours, search, note, ...ring } = JSON.parse(run.kept) as ScenarioJson;
  const origin = {
    label: guide.lesson ? `Back to lesson ${guide.lesson}` : 'Back to the lesson',
    to: { subject: ui.place.subject, run: past.id, isPresented: guide.isPresented },
  };
  await continueOn(app, { ...ring, title: NEW_WHITEBOARD.title, until_ms: UNTIL_MS_MAX }, origin);
}
