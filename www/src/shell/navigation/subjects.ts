/** How each subject starts. */

import { decodeFirstFrame, FIRST_FRAME_ID } from '../../engine/first-frame';
import { begin } from '../../features/editor/door';
import { markOf } from '../../features/editor/own';
import type { App } from '../../state/app';
import { FIRST_MINUTE, opening, type ScenarioJson } from '../../state/content/scenarios';
import { OWN, type Subject } from '../../state/content/subject';
import { openGuide } from '../../state/open-guide';
import type { LayoutName } from '../../state/place';
import { withoutPunctuation } from '../../state/punctuation';
import { openShop } from '../../state/shop-runs';

export interface Start {
  /** With its usual id. */
  subject: Subject;
  /** Absent if the layout stays as it is. */
  layout?: LayoutName;
  view?: string;
  /** The bookmark of a story to open on the run. */
  story?: object;
  /** Of a fetched file. A visit to an older version of the file is not resumed. */
  checksum?: string;
  /** Set if it opens a particular run, for which no earlier visit can stand in. */
  isFresh?: boolean;
  load(): unknown;
}

/** Looks a subject up, and changes nothing. Throws if it does not exist. */
export async function startOf(app: App, subject: Subject, step = 0): Promise<Start> {
  const { ui, actions, playback } = app;
  const sixNodes = () => actions.load(opening().scenario, subject);
  switch (subject.kind) {
    case 'first-minute':
      return { subject, layout: ui.chosenLayout, load: () => openFirstMinute(app, subject) };
    case 'shop':
      return { subject, layout: 'explore', load: () => openShop(app) };
    case 'whiteboard': {
      const { startWhiteboard } = await import('../../state/whiteboard-runs');
      return { subject, layout: 'explore', load: () => startWhiteboard(app, subject) };
    }
    case 'demonstration': {
      const { openQuestion, questionAt } = await import('../../features/shop/scenes');
      const question = questionAt(step);
      return { subject, layout: 'explore', load: () => openQuestion(app, question) };
    }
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

function openFirstMinute({ ui, run, actions }: App, subject: Subject): Promise<void> {
  const preview = ui.isWhole && !run.snap && document.getElementById(FIRST_FRAME_ID)?.textContent;
  if (!preview) return actions.load(FIRST_MINUTE, subject);
  return actions.loadWithPreview(FIRST_MINUTE, subject, decodeFirstFrame(preview));
}

async function startOfLesson(app: App, id: string, step: number): Promise<Start> {
  const { LESSONS, lessonOf } = await import('../../state/content/lessons');
  const lesson = lessonOf(id);
  if (!lesson) throw new Error(`lesson: found ${id}, allowed 1 to ${LESSONS.length}`);
  return startOfJson(app, { kind: 'lesson', id }, lesson.scenario, step);
}

async function startOfPuzzle({ actions, playback }: App, wanted: string): Promise<Start> {
  const { PUZZLES } = await import('../../features/puzzles/catalogue');
  const puzzle = PUZZLES.find(({ id, number }) => [id, `${number}`].includes(wanted));
  if (!puzzle) throw new Error(`puzzle: found ${wanted}, allowed 1 to ${PUZZLES.length}`);
  const { id, question } = puzzle;
  const subject: Subject = { kind: 'puzzle', id };
  const load = () =>
    actions.load(question, subject).then(() => playback.seek(question.search.from_ms));
  return { subject, layout: 'learn', view: 'puzzles', load };
}

/** `id` is a link to a run, a scenario's JSON, the address of a file, or a built-in name. */
async function startOfScenario(app: App, id: string, step: number): Promise<Start> {
  const [link] = /#run=.*$/s.exec(id) ?? [];
  if (link) return startOfLink(app, withoutPunctuation(link));
  if (/^\{|\/|\.json$/.test(id)) {
    const text = id.startsWith('{') ? id : await fetched(id);
    const checked = await app.session.ask('check', { text });
    // Loading it fails with the error that says where the text is invalid.
    if ('place' in checked)
      return { subject: OWN, isFresh: true, load: () => app.actions.load(text) };
    const scenario = JSON.parse(checked.scenario) as ScenarioJson;
    const checksum = markOf(scenario);
    return { checksum, ...startOfJson(app, { kind: 'scenario', id }, scenario, step) };
  }
  const example = (await import('../../state/content/catalogue')).named(id);
  const allowed = 'a built-in name such as slow-node, a URL, or JSON';
  if (!example) throw new Error(`scenario: found ${id}, allowed ${allowed}`);
  return startOfJson(app, { kind: 'scenario', id: example.id }, example.scenario, step);
}

async function startOfLink(app: App, fragment: string): Promise<Start> {
  const [{ openRun, readRun }, { subjectOfStored }] = await Promise.all([
    import('../../state/share'),
    import('./stored-subjects'),
  ]);
  const link = await readRun(fragment);
  const subject = await subjectOfStored(link);
  return { subject, isFresh: true, story: link.story, load: () => openRun(app, link, subject) };
}

const startOfJson = (app: App, subject: Subject, scenario: ScenarioJson, step: number): Start =>
  scenario.guide
    ? { subject, layout: app.ui.chosenLayout, load: () => openGuide(app, scenario, step) }
    : { subject, load: () => begin(app, scenario, subject) };

async function fetched(address: string): Promise<string> {
  const { fetchScenario } = await import('../../state/scenario-files');
  return fetchScenario(address);
}
