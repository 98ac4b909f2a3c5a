/** What the puzzles and the Explore view both show of a search. */

import { html, nothing, type TemplateResult } from 'lit';
import type { SearchAnswer } from '../../../shared/search';
import { figure } from '../../state/text';
import { sign } from '../../ui/sign';
import { asQuestion, type Question } from './question';
import type { SearchTask } from './searcher';

export const runsOf = (result: SearchAnswer): number =>
  result.runs_by_faults.reduce((sum, runs) => sum + runs, 0);

/** For example "12% (340 of 2,800)". A share that is not zero is never rounded to zero. */
export function share(part: number, result: SearchAnswer): TemplateResult {
  const percent = (100 * part) / Math.max(1, runsOf(result));
  const rounded = part > 0 && percent < 1 ? Number(percent.toPrecision(1)) : Math.round(percent);
  return html`<b>${rounded}%</b> <small>(${figure(part)} of ${figure(runsOf(result))})</small>`;
}

/** The progress bar and Stop button of a running search, or its error. */
export function progressOf(task: SearchTask): TemplateResult | typeof nothing {
  if (task.error) return html`<p role="alert">${sign('bad')} ${task.error}</p>`;
  if (!task.isRunning) return nothing;
  const { done = 0, total = 1, text = 'Starting the search…' } = task.progress ?? {};
  return html`<div class="searching">
    <progress aria-label="Search" max=${total} value=${done}></progress>
    <button class="btn" @click=${task.stop}>Stop</button><small>${text}</small></div>`;
}

/** A verdict with its sign, and the details that support it. */
export function finding(mark: 'ok' | 'bad' | 'wait', verdict: string, details: unknown) {
  return html`<p class="puzzle-finding"><b>${sign(mark)} ${verdict}</b> ${details}</p>`;
}

/** The counterexample, sentence by sentence. */
export const sentencesOf = ({ requests, faults = [] }: SearchAnswer): string[] =>
  [requests ?? '', ...faults.map(({ text }) => text)].filter(Boolean);

/** The counterexample as a run that the puzzle's controls step through. */
export function solutionOf(question: Question, result: SearchAnswer): Question {
  const { guide: _, ...scenario } = result.scenario ?? {};
  const note = sentencesOf(result).join('\n');
  return asQuestion({ ...scenario, title: question.title, note, search: question.search });
}
