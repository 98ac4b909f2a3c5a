/** One open puzzle: its goal, budget and best score, the verdict on an attempt, and the defence. */

import { html, nothing, type TemplateResult } from 'lit';
import type { SearchAnswer } from '../../../shared/search';
import type { App } from '../../state/app';
import { sign } from '../../ui/sign';
import type { Attempt } from './attempt';
import { PUZZLES, type Puzzle, puzzleOf, saveScore } from './catalogue';
import { DefenceStep } from './defence-step';
import { type Answer, answerOf, askForAnswer, reveal } from './final-question';
import { comparison, shortfall } from './outcome';
import {
  faultCount,
  faultsOf,
  followsRules,
  isRouted,
  isSolution,
  type Question,
  rulesOf,
  withoutFaults,
} from './question';
import { progressOf, solutionOf } from './results';
import { type Searcher, SearchTask } from './searcher';
import { changesOf, isEmpty } from './settings';

type Deps = Pick<App, 'run' | 'ui'>;

interface Ways {
  open(question: Question): void;
  list(): void;
  /** Moves the focus to this element after the next render. */
  focus(selector: string): void;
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
  #defence: DefenceStep | null = null;
  /** False while the learner watches the search's attack on the defended ring. */
  #isDefending = false;
  /** The learner's answer to an open question. */
  #answer: Answer | null = null;
  #isHinted = false;
  #wantsSolution = false;

  constructor(
    private readonly app: Deps,
    private readonly attempt: Attempt,
    private readonly searcher: Searcher,
    private readonly ways: Ways,
  ) {
    this.#puzzle = puzzleOf(app.run.subject);
    this.#question = this.#puzzle?.question ?? withoutFaults(attempt.question);
    this.#best = new SearchTask(searcher, this.#changed);
    this.#verdict = new SearchTask(searcher, this.#changed);
  }

  #changed = (): void => this.app.ui.changed();

  /** Whether the run that was opened belongs to this puzzle. */
  continuesWith(run: Question): boolean {
    if (puzzleOf(this.app.run.subject) !== this.#puzzle) return false;
    return run.title === this.#question.title && rulesOf(run) === rulesOf(this.#question);
  }

  get isDefending(): boolean {
    return this.#isDefending;
  }

  /** Follows a newly opened run. An attack on changed settings resumes the defence. */
  opened(): void {
    if (this.#defence?.isLoading) return;
    const run = this.attempt.question;
    const isChanged = !isEmpty(changesOf(this.#question, run.config));
    this.#defence?.close();
    this.#isDefending = isChanged && !isSolution(run) && isRouted(run);
    if (this.#isDefending) this.#defence = this.#newDefence();
    else if (!isChanged) this.#defence = null;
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
    this.#scoreAnswer();
  };

  acted(): void {
    if (this.#isDefending) return;
    if (this.#best.isIdle) void this.findBest();
    void this.judge(true);
  }

  /** Judges the attempt once it is over. Only the learner's own attempt earns a score. */
  async judge(isOwn = false): Promise<void> {
    const { attempt, app } = this;
    if (this.#isDefending) return;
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

  /** An open question hides the search's result until the learner answers, or reaches the goal. */
  get #isSecret(): boolean {
    return this.#isOpenQuestion && !this.#answer && !this.#isBroken && !this.#defence;
  }

  /** A puzzle without a defence asks whether an attack is possible at all. */
  get #isOpenQuestion(): boolean {
    return this.#puzzle !== undefined && !this.#question.search.puzzle?.defence;
  }

  #commit = (answer: Answer): void => {
    this.#answer = answer;
    this.#scoreAnswer();
    void this.findBest();
    this.ways.focus('.reveal');
  };

  /** "Possible" earns its score through an attack, like any other puzzle. */
  #scoreAnswer(): void {
    const isRight = this.#answer === 'impossible' && this.#best.result?.verdict === 'none';
    if (this.#puzzle && isRight) saveScore(this.#puzzle, 0);
  }

  /** The search attacks with as many faults as the smallest known attack. */
  #newDefence(): DefenceStep {
    const { app, attempt, searcher, ways } = this;
    const { length } = this.#best.result?.faults ?? faultsOf(attempt.question);
    const fewest = Math.min(length, this.#question.search.at_most);
    const deps = { app, attempt, searcher, open: ways.open };
    return new DefenceStep(deps, this.#question, this.#puzzle, fewest);
  }

  #defend = (): void => {
    const earlier = this.#defence;
    this.#defence ??= this.#newDefence();
    this.#isDefending = true;
    this.attempt.reset();
    if (earlier) this.app.ui.guard(earlier.test());
    this.ways.focus('h2');
  };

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
    const top = html`<p class="place"><span>${place ?? 'Your own puzzle'}</span>
      <button class="link" @click=${this.ways.list}>All puzzles</button></p>`;
    if (this.#isDefending) {
      return html`${top}<h2 tabindex="-1">Defend the ring</h2>
        <p class="goal">Change a setting below the ring. The same attack then runs again, and the
          search looks for another.</p>`;
    }
    return html`${top}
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
    if (this.#isSecret) return 'Hidden';
    if (isRunning) return 'Searching…';
    if (result?.faults) return faultCount(this.#question.search.faults, result.faults.length);
    if (result && result.verdict !== 'stopped') return 'None found';
    return html`<button class="link" title=${error || nothing} @click=${this.findBest}
      >Run the search</button>`;
  }

  /** The hint and the faults so far; after a win, the explanation. */
  notes(): TemplateResult {
    const { question } = this.attempt;
    const texts = this.#question.search.puzzle;
    if (this.#isDefending && this.#defence) return this.#defence.notes();
    if (this.#answer && !isSolution(question) && !this.#isBroken) return this.#reveal(this.#answer);
    // The explanation is about the original ring, not about an attack on a defence.
    const isOriginal = isEmpty(changesOf(this.#question, question.config));
    if ((this.#isBroken && isOriginal) || this.#holds) {
      return html`<p class="explanation">${texts?.explanation}</p>`;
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
    const showMe = html`<button class="btn" @click=${this.#showMe}>Show me</button>`;
    return html`${this.#isSecret ? askForAnswer(this.#commit) : nothing}
      <div class="helps">
        <button class="btn" aria-expanded=${this.#isHinted} @click=${hint}>Tip</button>
        ${this.#isSecret ? nothing : showMe}${startOver}</div>
      <p data-announce>${this.#isHinted ? texts?.hint : nothing}</p>
      ${this.#wantsSolution || this.#best.error ? progressOf(this.#best) : nothing}
      ${steps(faultsOf(question).map(({ at_ms, text }) => `${Math.round(at_ms)} ms: ${text}`))}`;
  }

  #reveal(answer: Answer): TemplateResult {
    const { result, isRunning } = this.#best;
    const resume = html`<button class="btn" @click=${this.findBest}>Check my answer</button>`;
    const showMe = html`<button class="btn" @click=${this.#showMe}>Show me</button>`;
    const [onward, goOn] = this.#onward;
    const content =
      result && answerOf(result)
        ? html`${reveal(this.#question, answer, result)}
          <div class="helps"><button class="go" @click=${goOn}>${onward}</button>
            ${result.faults ? showMe : nothing}</div>`
        : html`${progressOf(this.#best)} ${isRunning ? nothing : resume}`;
    return html`<div class="reveal findings" data-announce tabindex="-1">${content}</div>`;
  }

  /** The attempt is over, and neither the learner nor the search has broken the claim. */
  get #holds(): boolean {
    const isJudged = this.attempt.isOver && this.#verdict.result !== null;
    const isUnbreakable = !this.#isOpenQuestion && this.#best.result?.verdict === 'none';
    return isJudged && !this.#isBroken && isUnbreakable;
  }

  /** Replaces the controls once the attempt is over, and during the defence. */
  outcome(): TemplateResult {
    const { result, error } = this.#verdict;
    const step = this.#isDefending ? this.#defence : null;
    const quiet = ([label, act]: Choice) =>
      html`<button class="quiet" @click=${act}>${label}</button>`;
    const status = (text: unknown) =>
      html`<p class="status" data-announce data-testid="puzzle-status">${text}</p>`;
    if (step) {
      const replay: Choice = ['Replay', () => this.app.ui.guard(step.test())];
      const choices: Choice[] = [replay, ['New attack', this.#startOver], this.#onward];
      return html`${status(step.status())} ${step.defence.settings()}
        <div class="onward"><span>${choices.map(quiet)}</span></div>`;
    }
    const [first, ...others] = result || error ? this.#choices() : [];
    return html`${status(result ? this.#verdictText(result) : error || 'Checking…')}
      <div class="onward">
        ${first && html`<button class="go" data-main @click=${first[1]}>${first[0]}</button>`}
        <span>${others.map(quiet)}</span></div>`;
  }

  get #onward(): Choice {
    const next = this.#puzzle && PUZZLES[this.#puzzle.number];
    return next ? ['Next puzzle', () => this.ways.open(next.question)] : ['Finish', this.ways.list];
  }

  /** The first is the main button. It takes the place of Next step, so it discards no win. */
  #choices(): Choice[] {
    const { attempt } = this;
    const retry: Choice = ['Try again', this.#startOver];
    const tryIt: Choice = ['Let me try', this.#startOver];
    const defend: Choice = ['Defend the ring', this.#defend];
    if (isSolution(attempt.question)) return this.#defence ? [defend, tryIt] : [tryIt, defend];
    if (this.#isBroken) return [defend, retry, this.#onward];
    if (this.#holds) return [retry, this.#onward];
    return attempt.canUndo ? [retry, ['Undo', attempt.undo]] : [retry];
  }

  #verdictText(result: SearchAnswer): TemplateResult {
    const { violation } = result;
    const { question } = this.attempt;
    const best = this.#best.result;
    if (this.#holds) return html`${sign('ok')} <b>The claim held.</b> ${best?.summary}`;
    if (!violation) return html`${sign('bad')} <b>Not solved.</b> ${shortfall(question, result)}`;
    if (isSolution(question)) return html`<b>The search’s result.</b> ${violation}`;
    const used = faultsOf(question).length;
    const fewest = best?.faults?.length ?? (best?.verdict === 'none' ? Infinity : undefined);
    const solved = `Solved with ${faultCount(question.search.faults, used)}.`;
    return html`${sign('ok')} <b>${solved}</b> ${comparison(used, fewest)} ${violation}`;
  }
}

const steps = (texts: string[]): TemplateResult =>
  html`<ul class="steps">${texts.map((text) => html`<li>${text}</li>`)}</ul>`;
