/** The ways to the simulated whiteboard, and back to a lesson. Load it after the first paint. */

import whiteboard from '../../content/whiteboard.json';
import { UNTIL_MS_MAX } from '../../shared/generated/limits';
import type { Command } from '../engine/actions';
import type { App } from './app';
import { BoardSteps, type BoardValue, valueOfFile } from './board-steps';
import { type BoardFile, type Choices, choicesOf, type OpeningPause } from './board-value';
import { FIGURES } from './content/format';
import type { ScenarioJson } from './content/scenarios';
import { type Subject, WHITEBOARD } from './content/subject';
import { hasRun } from './detour-script';
import type { StoredAs } from './stored-boards';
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
    .filter((entry) => hasRun(entry, frame.now) && !('expect' in entry))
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

/** Returns the open whiteboard. */
export function valueOfRun({ run, ui }: Pick<App, 'run' | 'ui'>): BoardValue {
  const { board, ...scenario } = JSON.parse(run.kept) as ScenarioJson;
  const { drafts, r, w, lowered } = choicesOf(ui);
  const choices = structuredClone({ drafts, r, w, lowered });
  return { scenario, at_ms: run.frame.now, choices, key: ui.selection.key };
}

/** Gives the open run a board's cards, quorums and steps. */
export function adoptBoard(ui: App['ui'], board: BoardValue, gestures?: number[] | null): void {
  ui.asked.whiteboard = board.choices;
  new BoardSteps(ui).derive(board, gestures);
}

/** Opens a board in the place that is being entered. */
export async function openBoard(
  app: Pick<App, 'ui' | 'actions'>,
  board: BoardValue,
  gestures?: number[] | null,
): Promise<void> {
  const { ui } = app;
  await restoreWhiteboard(app, board.scenario, board.at_ms, ui.place.subject);
  adoptBoard(ui, board, gestures);
  if (board.key) ui.select({ tab: 'key', key: board.key });
}

/** Goes to a board from a file, or from the browser's storage. */
export function openBoardFile(app: Deps, file: BoardFile, storedAs?: StoredAs): Promise<void> {
  const load = async (): Promise<void> => {
    await openBoard(app, valueOfFile(file), file.board.gestures);
    Object.assign(app.ui.asked, { storedAs, pause: {} satisfies OpeningPause });
  };
  return app.ui.go({ subject: WHITEBOARD, layout: 'explore', view: '', draft: null, load });
}

/** Returns this ring with the actions, the time and the key of the open run. */
function continuation({ run, ui }: Deps, ring: ScenarioJson): BoardValue {
  const scenario = { ...ring, script: actionsSoFar(run) };
  return { scenario, at_ms: run.frame.now, choices: { drafts: {} }, key: ui.selection.key };
}

/** Replays the first minute's actions on a new whiteboard. */
export function continueFirstMinute(app: Deps): Promise<void> {
  const board = continuation(app, NEW_WHITEBOARD);
  const load = () => openBoard(app, board).then(() => app.playback.play());
  return app.ui.go({ subject: WHITEBOARD, layout: 'explore', view: '', load });
}

/** Returns the R of the next read and the W of the next write, or else those of the last ones. */
function quorumsAt(script: Script, now_ms: number): Pick<Choices, 'r' | 'w'> {
  const nearest = (entries: Script): Command | undefined =>
    (entries.find(({ at_ms }) => at_ms > now_ms) ?? entries.at(-1)) as Command | undefined;
  const read = nearest(script.filter((entry) => entry.get));
  const write = nearest(script.filter((entry) => entry.put ?? entry.delete));
  return { r: read?.get?.r ?? undefined, w: (write?.put ?? write?.delete)?.w ?? undefined };
}

/** Returns the cards as they stand before each client's next request, or else after its last. */
function draftsAt(script: Script, now_ms: number): Choices['drafts'] {
  const drafts: Choices['drafts'] = {};
  const hasNext = new Set<string>();
  for (const entry of script) {
    const { put, get, delete: erase } = entry as Command;
    const { client, key, via } = put ?? get ?? erase ?? {};
    if (!client || !key || hasNext.has(client)) continue;
    const value = typeof put?.value === 'string' ? put.value : (drafts[client]?.value ?? '');
    drafts[client] = { key, value, via: via ?? '' };
    if (entry.at_ms > now_ms) hasNext.add(client);
  }
  return drafts;
}

const NOTES = {
  figure: 'This is a new whiteboard, because the lesson’s figure has no ring to copy.',
  question:
    'This is the lesson’s ring. Its keys and messages are hidden until you act, because a question is open.',
};

/** Opens a paused copy of the run, without its guide and its later script. */
export async function copyRun(app: Deps & Pick<App, 'guide' | 'past'>): Promise<void> {
  const { run, ui, guide, past } = app;
  const { subject, layout, view } = ui.place;
  const { guide: steps, detours, search, ...scenario } = JSON.parse(run.kept) as ScenarioJson;
  const { note, ...ring } = scenario;
  const noun = guide.isLesson ? 'lesson' : run.source.search ? 'puzzle' : 'example';
  const origin: Origin = {
    label: guide.lesson ? `Back to lesson ${guide.lesson}` : `Back to the ${noun}`,
    to: { subject, layout, view, run: past.id, isPresented: guide.isPresented },
    whole: { scenario, at_ms: run.frame.now },
  };
  let board = continuation(app, { ...ring, title: NEW_WHITEBOARD.title, until_ms: UNTIL_MS_MAX });
  // A lesson that was made of a board has that board's R, W and cards only in its requests.
  if (detours) {
    const script = scenario.script ?? [];
    const { now } = run.frame;
    board.choices = { ...quorumsAt(script, now), drafts: draftsAt(script, now) };
  }
  let pause: OpeningPause = {};
  if (FIGURES.includes(view)) {
    board = { ...board, scenario: NEW_WHITEBOARD, at_ms: 0, key: '' };
    origin.whole = undefined;
    pause = { note: NOTES.figure };
  } else if (guide.phase === 'asked' && !guide.isIntro) {
    board.key = '';
    pause = { note: NOTES.question, hidesKeys: true };
  }
  const load = async (): Promise<void> => {
    ui.asked = { origin, pause };
    await openBoard(app, board);
  };
  await ui.go({ subject: { kind: 'whiteboard', id: 'copy' }, layout: 'explore', view: '', load });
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
