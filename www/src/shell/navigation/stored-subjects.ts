/** Finds the subject of a run that comes from a link, or from an earlier release's storage. */

import { FIRST_MINUTE, opening, type ScenarioJson } from '../../state/content/scenarios';
import { isOnSixNodes, OWN, type Subject } from '../../state/content/subject';
import type { Reading } from '../../state/guide/reading';
import { subjectOfOwn } from '../../state/load-run';

export interface StoredRun {
  scenario: ScenarioJson;
  /** Releases up to 0.7.0 stored none. */
  subject?: Subject;
  reading?: Reading;
}

const lessons = () => import('../../state/content/lessons');
const examples = () => import('../../state/content/catalogue');
const puzzles = () => import('../../features/puzzles/catalogue');

/** Releases up to 0.7.0 identified a run by its title. */
async function subjectByTitle({ scenario, reading }: StoredRun): Promise<Subject> {
  const { title, search } = scenario;
  if (title === FIRST_MINUTE.title) return { kind: 'first-minute' };
  if (title === opening().title) return { kind: 'six-nodes' };
  const puzzle = search
    ? (await puzzles()).PUZZLES.find((one) => one.question.title === title)
    : undefined;
  if (puzzle) return { kind: 'puzzle', id: puzzle.id };
  if (!reading || !title) return OWN;
  const { LESSONS } = await lessons();
  const lesson = LESSONS.find((one) => one.title === title || one.former?.[0] === title);
  if (lesson) return { kind: 'lesson', id: String(lesson.number) };
  const example = (await examples()).EXAMPLES.find((one) => one.title === title);
  return example ? { kind: 'scenario', id: example.id } : OWN;
}

/**
 * A run may be an edited copy of what it names, or come from a release with other content. It is
 * then the user's own, so that it never takes the place of the original.
 */
export async function subjectOfStored(run: StoredRun): Promise<Subject> {
  const named = run.subject ?? (await subjectByTitle(run));
  const follows = (original?: ScenarioJson) =>
    original && JSON.stringify(run.reading?.scenario) === JSON.stringify(original);
  if (named.kind === 'first-minute' || named.kind === 'whiteboard') return { kind: named.kind };
  if (isOnSixNodes(named)) return { kind: 'six-nodes' };
  if (named.kind === 'lesson') {
    const isOriginal = follows((await lessons()).lessonOf(named.id)?.scenario);
    return isOriginal ? named : { kind: 'own', lesson: named.id };
  }
  if (named.kind === 'own' && named.lesson) return named;
  if (named.kind === 'puzzle' && (await puzzles()).hasRulesOf(named, run.scenario)) return named;
  if (named.kind === 'scenario') {
    const example = (await examples()).EXAMPLES.find(({ id }) => id === named.id);
    if (follows(example?.scenario)) return named;
  }
  return subjectOfOwn(run.scenario);
}
