/** Replaces the run on the page. The user's loads and a guide's both go through here. */

import type { Moved } from '../engine/protocol';
import type { Stores } from './app';
import { firstKey, type ScenarioJson } from './content/scenarios';
import { isSameSubject, OWN, type Subject } from './content/subject';
import { NOTHING } from './selection';
import { isShop } from './shop/scenario';

/** Returns the subject of a scenario from a file, the editor or a script, whatever its title. */
export const subjectOfOwn = (source: ScenarioJson): Subject =>
  isShop({ source }) && !source.guide ? { kind: 'shop' } : OWN;

/**
 * Opens a scenario at time 0. If it is invalid, the current run is unaffected. Returns false if a
 * later load has replaced it meanwhile.
 */
export async function loadRun(stores: Stores, text: string, named?: Subject): Promise<boolean> {
  const { run, ui, session } = stores;
  const moved = await session.ask('load', { scenario: text });
  // The engine's copy is strict JSON; the user's may have comments.
  const source = JSON.parse(moved.scenario ?? text) as ScenarioJson;
  const subject = named ?? subjectOfOwn(source);
  if (text !== run.kept || !isSameSubject(subject, run.subject)) ui.emit('replacing');
  await takeRun(stores, source, subject, moved);
  return run.source === source;
}

/** Fills the stores with a run that the engine has just opened. */
export async function takeRun(
  stores: Stores,
  source: ScenarioJson,
  subject: Subject,
  moved: Moved,
): Promise<void> {
  const { run, ui, session, playback } = stores;
  run.source = source;
  run.subject = subject;
  run.reset();
  ui.reset();
  playback.beats.forget();
  run.acted = run.isScripted;
  session.take(moved);
  const key = firstKey(source);
  if (key) ui.selection = { ...NOTHING, tab: 'key', key };
  await session.pull();
}
