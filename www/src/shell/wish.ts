/** What an element is asked to show by its attributes, or a page by its address. */

import { decodeFirstFrame, FIRST_FRAME_ID } from '../engine/first-frame';
import { begin } from '../features/editor/door';
import { enterLab } from '../features/lab/entry';
import { enterPractice } from '../features/practice/entry';
import type { App } from '../state/app';
import { FIRST_MINUTE, opening, type ScenarioJson } from '../state/content/scenarios';
import { isLayoutName, isLearn } from '../state/layout';
import { openGuide } from '../state/open-guide';
import { withoutPunctuation } from '../state/punctuation';
import { openShop } from '../state/shop';
import type { Parts } from './parts';
import { VIEWS } from './views';

export interface Wish {
  /** A built-in name, an address, a link to a run, or the scenario's own JSON. */
  scenario?: string | null;
  /** Its number. */
  lesson?: string | null;
  /** Its name or its number. */
  puzzle?: string | null;
  /** `cart`, or the address of a lab file. */
  lab?: string | null;
  /** Empty for endless practice; or `problem`, `set`, `progress`, or the name of a set. */
  practice?: string | null;
  /** A question of practice: its number in the set, or `KIND.SEED`. */
  question?: string | null;
  /** Any text, even an empty one, shows the run of that question. */
  watch?: string | null;
  view?: string | null;
  layout?: string | null;
  /** Any text, even an empty one, opens Explore's shop. */
  explore?: string | null;
  /** Any text, even an empty one, opens the course map or the gallery. */
  course?: string | null;
  scenarios?: string | null;
}

/** The parameters that say what is open. */
export const PLACES = [
  'explore',
  'scenario',
  'lesson',
  'puzzle',
  'lab',
  'practice',
  'question',
  'watch',
  'view',
  'course',
  'scenarios',
] as const;

const RUN = /#run=.*$/s;

export function wishIn(query: string): Wish {
  const asked = new URLSearchParams(query);
  return Object.fromEntries(PLACES.map((name) => [name, asked.get(name)]));
}

/** Throws a sentence where nothing is of that name. A guide opens at `step`, counted from 0. */
export async function grant({ app, host, menu }: Parts, wish: Wish, step = 0): Promise<void> {
  const { scenario, lesson, puzzle, lab, view, layout } = wish;
  if (lesson) await openLesson(app, lesson, step);
  else if (puzzle) await openPuzzle(app, puzzle);
  else if (scenario) await openScenario(app, scenario.trim(), step);
  else if (typeof wish.explore === 'string') await openShop(app);
  if (view) look(app, view);
  if (layout) {
    if (!isLayoutName(layout)) throw new Error(`layout: found ${layout}, allowed learn, explore`);
    app.ui.layout = app.ui.chosenLayout = layout;
    app.ui.changed();
  }
  if (lab) await enterLab(app, host, lab);
  else if (typeof wish.practice === 'string') await enterPractice(app, host, wish);
  for (const page of ['course', 'scenarios'] as const) {
    if (typeof wish[page] === 'string') menu.show(page);
  }
}

/** Opens the first minute in Learn, and six running nodes in Explore's layout or for a view. */
export async function openDefault(app: App, hasView = false): Promise<void> {
  const isGuided = isLearn(app) && !hasView;
  const isFirstRun = isGuided && app.ui.isWhole && !app.run.snap;
  const preview = isFirstRun && document.getElementById(FIRST_FRAME_ID)?.textContent;
  if (preview) return app.actions.loadWithPreview(FIRST_MINUTE, decodeFirstFrame(preview));
  await app.actions.load(isGuided ? FIRST_MINUTE : opening().scenario);
  if (!isGuided) app.playback.play();
}

export function look(app: App, view: string): void {
  if (VIEWS.some(({ id }) => id === view)) app.ui.showView(view);
  else throw new Error(`view: found ${view}, allowed ${VIEWS.map(({ id }) => id).join(', ')}`);
}

async function openLesson(app: App, wanted: string, step: number): Promise<void> {
  const { LESSONS } = await import('../state/content/lessons');
  const lesson = LESSONS.find(({ number }) => String(number) === wanted.trim());
  if (!lesson) throw new Error(`lesson: found ${wanted}, allowed 1 to ${LESSONS.length}`);
  await openGuide(app, lesson.scenario, step);
}

export async function openPuzzle(app: App, wanted: string): Promise<void> {
  const { PUZZLES } = await import('../features/puzzles/catalogue');
  const { question } = PUZZLES.find(({ id, number }) => [id, `${number}`].includes(wanted)) ?? {};
  if (!question) throw new Error(`puzzle: found ${wanted}, allowed 1 to ${PUZZLES.length}`);
  await app.playback.pause();
  await app.actions.load(question);
  await app.playback.seek(question.search.from_ms);
  app.ui.layout = 'learn';
  app.ui.showView('puzzles');
}

async function openScenario(app: App, wanted: string, step: number): Promise<void> {
  const [run] = RUN.exec(wanted) ?? [];
  if (run) {
    const { openRun } = await import('../state/share');
    return openRun(app, withoutPunctuation(run));
  }
  if (wanted.startsWith('{')) return openText(app, wanted);
  if (/\/|\.json$/.test(wanted)) return openText(app, await fetched(wanted));
  const { named } = await import('../state/content/catalogue');
  const { scenario } = named(wanted) ?? {};
  if (scenario) return scenario.guide ? openGuide(app, scenario, step) : begin(app, scenario);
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
