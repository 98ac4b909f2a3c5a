/** The lessons, in the order to take them. Loaded when somebody looks for one. */

import { minutesOf } from './format';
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
    return { number: i + 1, title, note, minutes, steps, papers, scenario };
  });

export const lessonAfter = ({ title }: ScenarioJson): Lesson | undefined => {
  const here = LESSONS.findIndex((lesson) => lesson.title === title);
  return here < 0 ? undefined : LESSONS[here + 1];
};
