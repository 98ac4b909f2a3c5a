/** Opens one of the user's own scenarios. It is not part of the first load. */

import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import type { Subject } from '../../state/content/subject';
import { subjectOfOwn } from '../../state/load-run';
import { openBoardFile } from '../../state/whiteboard-runs';
import { keepOwn, markOf, type Own, owned } from './own';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

/** Runs it by `begin`. If it is invalid, or the editor is open, it opens as a text. */
export async function openOwn(
  app: Deps,
  listed: Own,
  begin: (scenario: ScenarioJson, subject: Subject) => Promise<void>,
): Promise<void> {
  const { ui, session } = app;
  // Another tab may have edited it since the menu was drawn.
  const own = owned().find(({ id }) => id === listed.id) ?? listed;
  const checked = await session.ask('check', { text: own.text });
  if (ui.place.draft !== null || 'place' in checked) {
    keepOwn(own);
    return ui.go({ draft: own.id });
  }
  const scenario = JSON.parse(checked.scenario) as ScenarioJson;
  keepOwn({ ...own, title: scenario.title || own.title, plays: markOf(scenario) });
  const { board, guide } = scenario;
  if (board && !guide) return openBoardFile(app, { ...scenario, board });
  const subject = subjectOfOwn(scenario);
  await ui.go({ subject, layout: guide && ui.chosenLayout, load: () => begin(scenario, subject) });
  const terms = guide && (await import('./unknown-terms')).unknownTerms(scenario, own.text);
  const names = [...checked.unknown, ...(terms ?? [])];
  const described = names.map((it) => `${it.path}: found ${it.found}, allowed ${it.allowed}`);
  const [warning] = [...described, ...checked.warnings];
  if (warning) ui.say(`Warning: ${warning}.`);
}
