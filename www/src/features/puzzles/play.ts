/** One open puzzle: its goal, budget and best score, the verdict on an attempt, and the defence. */

import { html, nothing, type TemplateResult } from 'lit';
import type { SearchAnswer } from '../../../shared/search';
import type { App } from '../../state/app';
import { figure } from '../../state/text';
import { sign } from '../../ui/sign';
import type { Attempt } from './attempt';
import { PUZZLES, type Puzzle, puzzleOf, saveScore } from './catalogue';
import { Defence } from './defence';
import {
  faultCount,
  faultsOf,
  followsRules,
  isSolution,
  type Question,
  withoutFaults,
} from './question';
import { progressOf, runsOf, solutionOf } from './results';
import { type Searcher, SearchTask } from './searcher';

type Deps = Pick<App, 'run' | 'ui'>;

interface Ways {
  open(question: Question): void;
  list(): void;
  showDefence(): void;
}

type Choice = [label: string, act: () => unknown];

export class Play {
  readonly #puzzle: Puzzle | undefined;
  /** The puzzle before any action. */
  readonly #question: Question;
  readonly #best: SearchTask;
  /** A search without faults of its own, which judges the finished attempt. */
  readonly #verdict: SearchTask;
  #judged = '';
  #defence: Defence | null = null;
  #isHinted = false;
  #wantsSolution = false;

  constructor(
    private readonly app: Deps,
    private readonly attempt: Attempt,
    private readonly searcher: Searcher,
    private readonly ways: Ways,
  ) {
    this.#puzzle = puzzleOf(attempt.question);
    this.#question = this.#puzzle?.question ?? withoutFaults(attempt.question);
    this.#best = new SearchTask(searcher, this.#changed);
    this.#verdict = new SearchTask(searcher, this.#changed);
  }

  #changed = (): void => this.app.ui.changed();

  /** Whether the run that was opened belongs to this puzzle. */
  continuesWith({ title, search }: Question): boolean {
    const own = this.#question;
    return title === own.title && JSON.stringify(search) === JSON.stringify(own.search);
  }

  close(): void {
    for (const task of [this.#best, this.#verdict]) task.reset();
    this.#defence?.close();
  }

  /** Only the learner's actions start the search; opening a link does not. */
  findBest = async (): Promise<void> => {
    if (this.#best.isRunning || (this.#best.result?.verdict ?? 'stopped') !== 'stopped') return;
    const result = await this.#best.start(this.#question);
    if (result && this.#wantsSolution) this.#showSolution(result);
    this.#wantsSolution = false;
  };

  acted(): void {
    if (this.#best.isIdle) void this.findBest();
    void this.judge(true);
  }

  /** Judges the attempt once it is over. Only the learner's own attempt earns a score. */
  async judge(isOwn = false): Promise<void> {
    const { attempt, app } = this;
    const run = attempt.isOver && !attempt.isBusy ? app.run.kept : '';
    if (run === this.#judged) return;
    this.#judged = run;
    if (!run) return this.#verdict.reset();
    const { question } = attempt;
    const result = await this.#verdict.start(question, { at_most: '0' });
    const puzzle = this.#puzzle;
    if (isOwn && puzzle && result?.verdict === 'found' && followsRules(question, puzzle.question)) {
      saveScore(puzzle, faultsOf(question).length);
    }
  }

  get #isBroken(): boolean {
    return this.attempt.isOver && this.#verdict.result?.verdict === 'found';
  }

  #showMe = (): void => {
    const { result } = this.#best;
    if (result && result.verdict !== 'stopped') this.#showSolution(result);
    else {
      this.#wantsSolution = true;
      void this.findBest();
    }
  };

  #showSolution(result: SearchAnswer): void {
    if (result.verdict === 'found') this.ways.open(solutionOf(this.#question, result));
    else this.app.ui.say(result.summary);
  }

  #startOver = (): void => this.ways.open(this.#question);

  header(): TemplateResult {
    const { question } = this.attempt;
    const { title, search } = this.#question;
    const faults = faultsOf(question).filter(({ at_ms }) => at_ms <= this.app.run.frame.now + 1e-6);
    const { n, r, w, quorum } = this.app.run.snap?.ring ?? {};
    const place = this.#puzzle && `Puzzle ${this.#puzzle.number} of ${PUZZLES.length}`;
    const tokens = Array.from(
      { length: search.at_most },
      (_, i) => html`<i class=${i < faults.length ? 'used' : ''}></i>`,
    );
    return html`<p class="place"><span>${place ?? 'Your own puzzle'}</span>
        <button class="link" @click=${this.ways.list}>All puzzles</button></p>
      <h2 tabindex="-1">${title}</h2>
      <p class="goal">${search.puzzle?.goal}</p>
      <p class="ring-settings">N = ${n}, R = ${r}, W = ${w}, ${quorum} quorum</p>
      <dl class="scores">
        <div><dt>Fault budget</dt><dd data-testid="budget"><span class="tokens" aria-hidden="true"
          >${tokens}</span>${faults.length} of ${search.at_most} used</dd></div>
        <div><dt>Score to match</dt><dd data-testid="best">${this.#bestScore()}</dd></div>
      </dl>`;
  }

  #bestScore(): TemplateResult | string {
    const { result, isRunning, error } = this.#best;
    if (isRunning) return 'Searching…';
    if (result?.faults) return faultCount(this.#question.search.faults, result.faults.length);
    if (result && result.verdict !== 'stopped')
      return `None found in ${figure(runsOf(result))} runs`;
    return html`<button class="link" title=${error || nothing} @click=${this.findBest}
      >Run the search</button>`;
  }

  /** The hint and the faults so far; after a win, the explanation and the defence. */
  notes(): TemplateResult {
    const { question } = this.attempt;
    const texts = this.#question.search.puzzle;
    if (this.#isBroken || this.#holds) {
      return html`<p class="explanation">${texts?.explanation}</p>
        ${this.#isBroken ? this.#defend().template() : nothing}`;
    }
    const startOver = html`<button class="btn" @click=${this.#startOver}
      >${isSolution(question) ? 'Let me try' : 'Start over'}</button>`;
    if (isSolution(question)) {
      return html`<h3>The search’s solution</h3>${steps((question.note ?? '').split('\n'))}
        <div class="helps">${startOver}</div>`;
    }
    const hint = () => {
      this.#isHinted = !this.#isHinted;
      this.#changed();
    };
    return html`<div class="helps">
        <button class="btn" aria-expanded=${this.#isHinted} @click=${hint}>Hint</button>
        <button class="btn" @click=${this.#showMe}>Show me</button>${startOver}</div>
      <p role="status">${this.#isHinted ? texts?.hint : nothing}</p>
      ${this.#wantsSolution || this.#best.error ? progressOf(this.#best) : nothing}
      ${steps(faultsOf(question).map(({ at_ms, text }) => `${Math.round(at_ms)} ms: ${text}`))}`;
  }

  /** The first attack uses as many faults as the best known counterexample. */
  #defend(): Defence {
    const faults = this.#best.result?.faults?.length ?? faultsOf(this.attempt.question).length;
    this.#defence ??= new Defence(
      this.#question,
      faults,
      this.searcher,
      this.#changed,
      (defended, result) => this.ways.open(solutionOf(defended, result)),
    );
    return this.#defence;
  }

  /** The attempt is over, and neither the learner nor the search has broken the claim. */
  get #holds(): boolean {
    const isJudged = this.attempt.isOver && this.#verdict.result !== null;
    return isJudged && !this.#isBroken && this.#best.result?.verdict === 'none';
  }

  /** Replaces the controls once the attempt is over. */
  outcome(): TemplateResult {
    const { result, error } = this.#verdict;
    const [first, ...others] = result || error ? this.#choices() : [];
    const quiet = ([label, act]: Choice) =>
      html`<button class="quiet" @click=${act}>${label}</button>`;
    return html`<p class="status" role="status" data-testid="puzzle-status"
        >${result ? this.#verdictText(result) : error || 'Checking…'}</p>
      <div class="onward">
        ${first && html`<button class="go" data-main @click=${first[1]}>${first[0]}</button>`}
        <span>${others.map(quiet)}</span></div>`;
  }

  /** The first is the main button. It takes the place of Next step, so it discards no win. */
  #choices(): Choice[] {
    const { attempt } = this;
    const next = this.#puzzle && PUZZLES[this.#puzzle.number];
    const onward = () => (next ? this.ways.open(next.question) : this.ways.list());
    const retry: Choice = ['Try again', this.#startOver];
    const defend: Choice = ['Defend the ring', this.ways.showDefence];
    if (isSolution(attempt.question)) return [['Let me try', this.#startOver], defend];
    if (this.#isBroken) return [defend, retry, [next ? 'Next puzzle' : 'Finish', onward]];
    const undo: Choice[] = attempt.canUndo ? [['Undo', attempt.undo]] : [];
    if (!this.#holds) return [retry, ...undo];
    const agree = () => {
      if (this.#puzzle) saveScore(this.#puzzle, 0);
      onward();
    };
    return [['I agree: it holds', agree], retry];
  }

  #verdictText({ violation, verdict }: SearchAnswer): TemplateResult {
    const { question } = this.attempt;
    const best = this.#best.result;
    if (this.#holds) return html`${sign('ok')} <b>The claim held.</b> ${best?.summary}`;
    if (!violation) {
      const why = verdict === 'untested' ? UNTESTED : HELD;
      return html`${sign('bad')} <b>Not solved.</b> ${why[question.search.claim as 'fresh'] ?? ''}`;
    }
    if (isSolution(question)) return html`<b>The search’s result.</b> ${violation}`;
    const used = faultsOf(question).length;
    const fewest = best?.faults?.length ?? (best?.verdict === 'none' ? Infinity : undefined);
    const solved = `Solved with ${faultCount(question.search.faults, used)}.`;
    return html`${sign('ok')} <b>${solved}</b> ${comparison(used, fewest)} ${violation}`;
  }
}

const HELD = {
  fresh: 'The read returned the acknowledged write.',
  kept: 'A node still stores the acknowledged write.',
  single: 'The read returned at most one version.',
  writable: 'The write succeeded.',
};

const UNTESTED = {
  fresh: 'The write must be acknowledged before the read starts, and the read must be answered.',
  kept: 'The write was never acknowledged, so nothing was promised.',
  single: 'The read failed, so it returned no versions.',
  writable: 'The node that receives the write must stay up.',
};

function comparison(used: number, fewest: number | undefined): string {
  if (fewest === undefined) return '';
  if (used < fewest) return 'You beat the search, which tries only some timings.';
  return used === fewest ? 'You matched the search.' : `The search found a way with ${fewest}.`;
}

const steps = (texts: string[]): TemplateResult =>
  html`<ul class="steps">${texts.map((text) => html`<li>${text}</li>`)}</ul>`;
