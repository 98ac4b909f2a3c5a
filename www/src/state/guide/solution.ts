/** Builds the run in which a task's reference solution is shown. */

import type { TrialQuestion } from '../../engine/protocol';
import type { Step } from '../content/format';
import type { ScenarioJson } from '../content/scenarios';
import type { GuideState } from './state';
import { goalOf } from './step';

/** The step starts at least this long before its solution, so that its counters see all of it. */
const LEAD_MS = 1;
const EVENTS_MAX = 10_000_000;

export interface Demonstration {
  /** The scenario with the solutions of the earlier tasks, and with this one's too. */
  before: string;
  solved: string;
  start_ms: number;
}

/**
 * The reader's own commands are left out, because a solution is only known to work in the run that
 * its author tested. `start_ms` is where the step began for the reader.
 */
export function demonstrationOf(
  planned: ScenarioJson,
  steps: readonly Step[],
  at: number,
  start_ms: number,
): Demonstration {
  const earlier = steps.slice(0, at).flatMap((step) => step.do?.solution ?? []);
  const own = steps[at]?.do?.solution ?? [];
  const script = planned.script ?? [];
  // A run that was saved as a file may already contain a solution.
  const known = new Set(script.map((entry) => JSON.stringify(entry)));
  const plus = (entries: typeof own) => {
    const added = entries.filter((entry) => !known.has(JSON.stringify(entry)));
    return JSON.stringify({ ...planned, script: [...script, ...added] });
  };
  const earliest = steps[at]?.with ? 0 : (earlier.at(-1)?.at_ms ?? -LEAD_MS) + LEAD_MS;
  const latest = Math.max(0, (own[0]?.at_ms ?? Number.POSITIVE_INFINITY) - LEAD_MS);
  return {
    before: plus(earlier),
    solved: plus([...earlier, ...own]),
    start_ms: Math.min(steps[at]?.from_ms ?? Math.max(start_ms, earliest), latest),
  };
}

/**
 * Returns the questions that run a lesson up to the end of a step, as an undisturbed reader would.
 * The last answers say which of the step's choices are true.
 */
export function rehearsalOf(steps: readonly Step[], at: number): TrialQuestion[] {
  const isAnchored = (step: Step, i: number): boolean =>
    i <= at && (step.from_ms !== undefined || step.with !== undefined);
  const first = Math.max(0, steps.findLastIndex(isAnchored));
  let start_ms = steps[first]?.from_ms ?? 0;
  const questions: TrialQuestion[] = [['seek', start_ms]];
  for (const step of steps.slice(first, at + 1)) {
    const { until, at_ms = start_ms } = goalOf(step, start_ms);
    const play: TrialQuestion = until
      ? ['playUntil', JSON.stringify(until), at_ms, EVENTS_MAX]
      : ['seek', at_ms];
    if (until || step.at_ms !== undefined) questions.push(['beginStep'], play);
    start_ms = step.at_ms ?? start_ms;
  }
  const choices = steps[at]?.ask?.choices ?? [];
  return [...questions, ...choices.map(({ when }) => ['holds', JSON.stringify(when)] as const)];
}

/** Whether a run has commands besides those of the lesson and of the solutions that were shown. */
export function hasOwnCommands(
  run: string,
  { scenario, steps, traces, at }: Pick<GuideState, 'scenario' | 'steps' | 'traces' | 'at'>,
): boolean {
  const lastSolved = traces.findLastIndex((trace, i) => i <= at && trace?.ending);
  const solutions = steps.slice(0, lastSolved + 1).flatMap((step) => step.do?.solution ?? []);
  const { script = [] } = JSON.parse(run) as ScenarioJson;
  return script.length > (scenario.script?.length ?? 0) + solutions.length;
}
