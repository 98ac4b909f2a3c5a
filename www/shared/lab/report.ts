/** The tests of a lab, and their results. */

import type { Explanation } from './explanation.ts';
import type { Lab, Scoring } from './file.ts';
import type { TraceStep } from './history.ts';
import { LAWS } from './laws.ts';
import type { Problem } from './problem.ts';

export interface Test extends Scoring {
  name: string;
}

export interface Verdict {
  passed: boolean;
  message: string;
  problem?: Problem;
  /** The steps of a failed history, and its run as a scenario. */
  trace?: TraceStep[];
  scenario?: string;
  /** Present if the history ended with the wrong items. */
  explanation?: Explanation;
  /** The carts that violate a law. */
  carts?: string[];
}

export type TestResult = Test & Verdict;

export interface Report {
  score: number;
  maxScore: number;
  /** Why the code could not be loaded. No test has run then. */
  problem?: Problem;
  tests: TestResult[];
}

export function plannedTests({ cases, random, laws }: Lab): Test[] {
  const test = (name: string, { points, visibility }: Scoring) => ({ name, points, visibility });
  return [
    ...cases.map((one) => test(one.name, one)),
    ...(random ? [test('Random histories with network partitions', random)] : []),
    ...(laws ? LAWS.map(({ name }) => test(name, laws)) : []),
  ];
}

export const problemText = ({ line, message }: Pick<Problem, 'line' | 'message'>): string =>
  line ? `Line ${line}: ${message}` : message;
