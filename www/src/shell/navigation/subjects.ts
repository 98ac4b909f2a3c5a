/** How each subject starts, and which subject an open run belongs to. */

import { decodeFirstFrame, FIRST_FRAME_ID } from '../../engine/first-frame';
import { begin } from '../../features/editor/door';
import { markOf } from '../../features/editor/own';
import type { App } from '../../state/app';
import { FIRST_MINUTE, opening, type ScenarioJson } from '../../state/content/scenarios';
import { openGuide } from '../../state/open-guide';
import { type LayoutName, OWN, type Subject } from '../../state/place';
import { withoutPunctuation } from '../../state/punctuation';
import { openShop, SHOP } from '../../state/shop';
import { subjectOfView } from './parameters';

export interface Start {
  /** With its usual id. Absent if only the open run can tell. */
  subject?: Subject;
  /** Absent if the layout stays as it is. */
  layout?: LayoutName;
  view?: string;
  /** Of a fetched file. A visit to an older version of the file is not resumed. */
  checksum?: string;
  load(): unknown;
}

/** Looks a subject up, and changes nothing. Throws if it does not exist. */
export async function startOf(app: App, subject: Subject, step = 0): Promise<Start> {
  const { ui, actions, playback } = app;
  const sixNodes = () => actions.load(opening().scenario);
  switch (subject.kind) {
    case 'first-minute':
      return { subject, layout: ui.chosenLayout, load: () => openFirstMinute(app) };
    case 'shop':
      return { subject, layout: 'explore', load: () => openShop(app) };
    case 'figure':
    case 'puzzles':
      return { subject, layout: 'learn', view: subject.id ?? 'puzzles', load: sixNodes };
    case 'lesson':
      return startOfLesson(app, subject.id, step);
    case 'puzzle':
      return startOfPuzzle(app, subject.id);
    case 'scenario':
      return startOfScenario(app, subject.id, step);
    default:
      return { subject, load: () => sixNodes().then(() => playback.play()) };
  }
}

function openFirstMinute({ ui, run, actions }: App): Promise<void> {
  const preview = ui.isWhole && !run.snap && document.getElementById(FIRST_FRAME_ID)?.textContent;
  if (!preview) return actions.load(FIRST_MINUTE);
  return actions.loadWithPreview(FIRST_MINUTE, decodeFirstFrame(preview));
}

async function startOfLesson(app: App, id: string, step: number): Promise<Start> {
  const { LESSONS } = await import('../../state/content/lessons');
  const lesson = LESSONS.find(({ number }) => String(number) === id);
  if (!lesson) throw new Error(`lesson: found ${id}, allowed 1 to ${LESSONS.length}`);
  return { subject: { kind: 'lesson', id }, ...startOfJson(app, lesson.scenario, step) };
}

async function startOfPuzzle({ actions, playback }: App, wanted: string): Promise<Start> {
  const { PUZZLES } = await import('../../features/puzzles/catalogue');
  const puzzle = PUZZLES.find(({ id, number }) => [id, `${number}`].includes(wanted));
  if (!puzzle) throw new Error(`puzzle: found ${wanted}, allowed 1 to ${PUZZLES.length}`);
  const { id, question } = puzzle;
  const load = () => actions.load(question).then(() => playback.seek(question.search.from_ms));
  return { subject: { kind: 'puzzle', id }, layout: 'learn', view: 'puzzles', load };
}

/** `id` is a link to a run, a scenario's JSON, the address of a file, or a built-in name. */
async function startOfScenario(app: App, id: string, step: number): Promise<Start> {
  const [link] = /#run=.*$/s.exec(id) ?? [];
  if (link) {
    const { openRun } = await import('../../state/share');
    return { load: () => openRun(app, withoutPunctuation(link)) };
  }
  if (/^\{|\/|\.json$/.test(id)) {
    const text = id.startsWith('{') ? id : await fetched(id);
    const checked = await app.session.ask('check', { text });
    // Loading it fails with the error that says where the text is invalid.
    if ('place' in checked) return { load: () => app.actions.load(text) };
    const scenario = JSON.parse(checked.scenario) as ScenarioJson;
    const checksum = markOf(scenario);
    return { subject: { kind: 'scenario', id }, checksum, ...startOfJson(app, scenario, step) };
  }
  const example = (await import('../../state/content/catalogue')).named(id);
  const allowed = 'a built-in name such as slow-node, a URL, or JSON';
  if (!example) throw new Error(`scenario: found ${id}, allowed ${allowed}`);
  const subject: Subject = { kind: 'scenario', id: example.id };
  return { subject, ...startOfJson(app, example.scenario, step) };
}

const startOfJson = (app: App, scenario: ScenarioJson, step: number): Start =>
  scenario.guide
    ? { layout: app.ui.chosenLayout, load: () => openGuide(app, scenario, step) }
    : { load: () => begin(app, scenario) };

async function fetched(address: string): Promise<string> {
  const url = new URL(address, document.baseURI);
  const response = await fetch(url).catch(() => null);
  if (response?.ok) return response.text();
  const found = response ? `HTTP status ${response.status}` : 'no readable response (check CORS)';
  throw new Error(`scenario: found ${found} at ${url}, allowed a scenario’s JSON`);
}

/** A lesson's run is the user's own once its guide is closed. */
export async function subjectOf(
  source: ScenarioJson,
  isGuided: boolean,
  view: string,
): Promise<Subject> {
  if (source.title === FIRST_MINUTE.title) return { kind: 'first-minute' };
  if (source.title === SHOP.title) return { kind: 'shop' };
  if (source.title === opening().title) return subjectOfView(view) ?? { kind: 'six-nodes' };
  if (source.search) {
    const puzzle = (await import('../../features/puzzles/catalogue')).puzzleOf(source);
    if (puzzle) return { kind: 'puzzle', id: puzzle.id };
  }
  if (!isGuided) return OWN;
  const lesson = (await import('../../state/content/lessons')).lessonOf(source);
  if (lesson) return { kind: 'lesson', id: String(lesson.number) };
  const example = (await import('../../state/content/catalogue')).exampleOf(source);
  return example ? { kind: 'scenario', id: example.id } : OWN;
}
