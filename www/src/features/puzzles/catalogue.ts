/** The puzzles, discovered in `www/content/puzzles/`, and the best scores in this browser. */

import type { ScenarioJson } from '../../state/content/scenarios';
import { asQuestion, type Question } from './question';

export interface Puzzle {
  number: number;
  /** The file name without its number, so that puzzles can be reordered. */
  id: string;
  question: Question;
}

const STORED_AS = 'dynamo-playground.puzzles';

const files = import.meta.glob<ScenarioJson>('../../../content/puzzles/*.json', {
  eager: true,
  import: 'default',
});

export const PUZZLES: readonly Puzzle[] = Object.entries(files)
  .sort(([one], [other]) => one.localeCompare(other))
  .map(([path, scenario], i) => ({
    number: i + 1,
    id: path.replace(/^.*\/(\d+-)?|\.json$/g, ''),
    question: asQuestion(scenario),
  }));

export const puzzleOf = ({ title }: ScenarioJson): Puzzle | undefined =>
  PUZZLES.find(({ question }) => question.title === title);

function stored(): Record<string, unknown> {
  try {
    const scores: unknown = JSON.parse(localStorage.getItem(STORED_AS) ?? '{}');
    return typeof scores === 'object' && !Array.isArray(scores) ? { ...scores } : {};
  } catch {
    return {};
  }
}

/** The fewest faults with which the puzzle was solved; 0 for one that has no counterexample. */
export function scoreOf({ id }: Puzzle): number | undefined {
  const score = stored()[id];
  return Number.isInteger(score) ? (score as number) : undefined;
}

export function saveScore(puzzle: Puzzle, faults: number): void {
  if (faults >= (scoreOf(puzzle) ?? Infinity)) return;
  try {
    localStorage.setItem(STORED_AS, JSON.stringify({ ...stored(), [puzzle.id]: faults }));
  } catch {
    // Storage is unavailable. The puzzle still works.
  }
}
