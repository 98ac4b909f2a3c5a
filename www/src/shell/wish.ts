/** What an element is asked to show by its attributes, or a page by its address. */

import { begin } from '../features/editor/door';
import type { App } from '../state/app';
import type { ScenarioJson } from '../state/content/scenarios';
import { isLayoutName } from '../state/layout';
import { VIEWS } from './views';

export interface Wish {
  /** A name of the menu, an address, a link to a run, or the scenario's own JSON. */
  scenario?: string | null;
  /** Its number. */
  lesson?: string | null;
  /** `cart`, or the address of a lab file. */
  lab?: string | null;
  view?: string | null;
  layout?: string | null;
}

const RUN = /#run=.*$/s;

/** Throws a sentence where nothing is of that name. */
export async function grant(app: App, { scenario, lesson, view, layout }: Wish): Promise<void> {
  if (lesson) await openLesson(app, lesson);
  else if (scenario) await openScenario(app, scenario.trim());
  if (view) look(app, view);
  if (!layout) return;
  if (!isLayoutName(layout)) throw new Error(`layout: found ${layout}, allowed learn, explore`);
  app.ui.layout = layout;
  app.ui.changed();
}

export function look(app: App, view: string): void {
  if (VIEWS.some(({ id }) => id === view)) app.ui.showView(view);
  else throw new Error(`view: found ${view}, allowed ${VIEWS.map(({ id }) => id).join(', ')}`);
}

async function openLesson(app: App, wanted: string): Promise<void> {
  const { LESSONS } = await import('../state/content/lessons');
  const lesson = LESSONS.find(({ number }) => String(number) === wanted.trim());
  if (!lesson) throw new Error(`lesson: found ${wanted}, allowed 1 to ${LESSONS.length}`);
  await app.guide.open(lesson.scenario);
}

async function openScenario(app: App, wanted: string): Promise<void> {
  const [run] = RUN.exec(wanted) ?? [];
  if (run) {
    const { openRun } = await import('../state/share');
    return openRun(app, run);
  }
  if (wanted.startsWith('{')) return openText(app, wanted);
  if (/\/|\.json$/.test(wanted)) return openText(app, await fetched(wanted));
  const { named } = await import('../state/content/catalogue');
  const offer = named(wanted);
  if (offer) return begin(app, offer.scenario);
  const allowed = 'a built-in name such as slow-node, a URL, or JSON';
  throw new Error(`scenario: found ${wanted}, allowed ${allowed}`);
}

async function openText(app: App, text: string): Promise<void> {
  const told = await app.session.ask('check', { text });
  // What has a mistake is refused with the sentence that says where.
  if ('place' in told) return app.actions.load(text);
  await begin(app, JSON.parse(told.scenario) as ScenarioJson);
}

async function fetched(address: string): Promise<string> {
  const url = new URL(address, document.baseURI);
  const response = await fetch(url).catch(() => null);
  if (response?.ok) return response.text();
  const found = response ? `HTTP status ${response.status}` : 'no readable response (check CORS)';
  throw new Error(`scenario: found ${found} at ${url}, allowed a scenario’s JSON`);
}
