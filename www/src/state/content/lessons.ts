/** The lessons, in the order to take them. Loaded when somebody looks for one. */

import { code, puzzles } from '../../../content/catalogue.json';
import { FORMER } from './former-lessons';
import { termsIn } from './glossary';
import { minutesOf } from './minutes';
import type { ScenarioJson } from './scenarios';

export interface Lesson {
  number: number;
  title: string;
  /** What it is about, and where the paper has it. */
  note: string;
  minutes: number;
  steps: number;
  /** Sections of the paper. */
  papers: readonly string[];
  /** The glossary terms that it marks, and their synonyms. */
  terms: readonly string[];
  former: (typeof FORMER)[number] | undefined;
  scenario: ScenarioJson;
}

/** So many of them follow one cart, and are one lecture. */
export const LECTURE = 7;

const files = import.meta.glob<ScenarioJson>(
  ['../../../content/lessons/*.json', '!../../../content/lessons/00-*'],
  { eager: true, import: 'default' },
);

export const LESSONS: readonly Lesson[] = Object.entries(files)
  .sort(([one], [other]) => one.localeCompare(other))
  .map(([, scenario], i) => {
    const { title = '', note = '', guide = [] } = scenario;
    const [minutes, steps] = [minutesOf(guide), guide.length];
    const papers = [...new Set(guide.flatMap(({ paper }) => paper ?? []))].sort();
    const terms = termsIn(guide).flatMap(({ term, also }) => [term, ...also]);
    const former = FORMER[i];
    return { number: i + 1, title, note, minutes, steps, papers, terms, former, scenario };
  });

export const lessonOf = (id?: string): Lesson | undefined =>
  LESSONS.find(({ number }) => String(number) === id);

export const lessonAfter = (id?: string): Lesson | undefined => LESSONS[lessonOf(id)?.number ?? -1];

/** Returns the lesson with which a lecture of the whole core continues, or nothing at its end. */
export const lectureAfter = (id?: string): Lesson | undefined =>
  id === String(LECTURE) ? undefined : lessonAfter(id);

/** The function that implements a lesson's mechanism. */
export const codeOf = (number?: number): { file: string; name: string } | undefined =>
  code.find(({ lesson }) => lesson === number);

const PUZZLE_TITLES = import.meta.glob<string>('../../../content/puzzles/*.json', {
  eager: true,
  import: 'title',
});

/** The puzzles that build on a lesson. */
export const puzzlesOf = (number: number): { id: string; title: string }[] =>
  puzzles
    .filter(({ lesson }) => lesson === number)
    .map(({ name }) => ({
      id: name.replace(/^\d+-/, ''),
      title: PUZZLE_TITLES[`../../../content/puzzles/${name}.json`] ?? name,
    }));
