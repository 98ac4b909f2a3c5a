/** Leads a class through the shop's questions with one button: ask, close the vote, and run. */

import type { App } from '../../state/app';
import type { RunAnswer, RunQuestion } from '../../state/run-question';
import { isShop } from '../../state/shop/scenario';
import type { Polls, Question } from './polls';

type Deps = Pick<App, 'run' | 'ui' | 'playback' | 'guide'>;

/** It is stored with the class, so that a reload continues it. */
export interface AskedQuestion {
  index: number;
  poll: Question;
  phase: 'voting' | 'running' | 'answered' | 'dismissed';
  answer?: RunAnswer;
}

export interface Store {
  readonly polls: Polls;
  readonly state: { question?: AskedQuestion };
  update(change: { question?: AskedQuestion }): void;
}

const SKIP_MS = 5000;
/** A press this soon after one that skipped was meant to skip too, and must not hide the answer. */
const HASTE_MS = 1500;
const NO_ANSWER = { choice: -1, reason: 'The run has not shown an answer.' };

export class Demonstration {
  #isBusy = false;
  #skippedAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly app: Deps,
    private readonly store: Store,
  ) {}

  get #questions(): readonly RunQuestion[] {
    const { run, ui, guide } = this.app;
    return run.snap?.health && isShop(run) && !guide.isOpen ? ui.shopQuestions : [];
  }

  /** The question on the screen. */
  get asked(): AskedQuestion | undefined {
    const { question } = this.store.state;
    return question?.phase === 'dismissed' ? undefined : question;
  }

  /** The index of the next question that suits the run, or -1. */
  get #upcoming(): number {
    const { index = -1 } = this.store.state.question ?? {};
    return this.#questions.findIndex((question, i) => i > index && question.isReady());
  }

  /** What the next press does, if anything. */
  get offer(): { label: string; act(): Promise<void> } | undefined {
    const { run, ui } = this.app;
    const [{ asked }, { polls }] = [this, this.store];
    const question = this.#questions[asked?.index ?? -1];
    const offer = (label: string, act: () => unknown) => ({ label, act: () => this.#alone(act) });
    if (ui.stories?.isOpen) return undefined;
    if (asked?.phase === 'voting' && polls.stage === 'open')
      return offer('Close vote', () => polls.close());
    if (asked?.phase === 'voting' && question && !question.isOpinion) {
      return offer('Find out', () => question.act().then(() => this.#run()));
    }
    if (asked?.phase === 'running') {
      return offer('Skip ahead', () => question?.shownBy || this.#skip());
    }
    if (this.#upcoming >= 0)
      return offer(asked ? 'Next question' : 'Ask the class', () => this.#ask(this.#upcoming));
    const isRecovering =
      this.#questions.length > 0 && run.snap?.health?.health.status === 'recovering';
    if (!asked && isRecovering) return offer('Skip ahead', () => this.#skip());
    return asked && offer('Done', this.dismiss);
  }

  /** A question without an answer can be asked again. */
  dismiss = (): void => {
    const { asked } = this;
    const isOver =
      (asked?.answer?.choice ?? -1) >= 0 || this.#questions[asked?.index ?? -1]?.isOpinion;
    if (asked) this.#change({ phase: 'dismissed', index: asked.index - Number(!isOver) });
  };

  /** Call it when another run has replaced the shop's. */
  reset = (): void => this.store.update({ question: undefined });

  /** Call it after every change. The presenter may also act on the ring by hand. */
  observe(): void {
    const [{ asked }, { ui, playback }] = [this, this.app];
    const question = this.#questions[asked?.index ?? -1];
    if (!asked || !question || this.#isBusy || ui.stories?.isSearching) return;
    // A story visits the past, which says nothing about a question on the present.
    if (ui.stories?.isOpen && question.shownBy !== 'story') return;
    const isUnderway = question.isUnderway();
    if (asked.phase === 'voting' && isUnderway) this.#run();
    else if (asked.phase === 'voting') {
      if (!question.isReady() && !ui.stories?.isOpen) this.dismiss();
    } else if (asked.phase === 'running') {
      const answer = isUnderway ? question.answer() : NO_ANSWER;
      if (answer) this.#change({ phase: 'answered', answer });
      // The figures on the screen must stay those of the answer.
      if (answer && isUnderway && playback.player.playing) ui.guard(playback.pause());
    }
  }

  #run(): void {
    const question = this.#questions[this.asked?.index ?? -1];
    this.#change({ phase: 'running' });
    if (question && !question.shownBy) this.app.playback.play();
  }

  async #skip(): Promise<void> {
    const { run, ui, playback } = this.app;
    if (ui.view === 'compare') ui.showView('');
    await playback.seek(run.frame.now + SKIP_MS);
    this.#skippedAt = performance.now();
  }

  async #ask(index: number): Promise<void> {
    const [question, { run, ui, playback }] = [this.#questions[index], this.app];
    if (!question) return;
    const { source } = run;
    if (!question.isOpinion) ui.showView('');
    await playback.pause();
    await question.prepare?.();
    if (run.source !== source) return;
    const poll = {
      lesson: 'Demonstration',
      step: index + 1,
      question: question.text(),
      choices: question.choices,
    };
    this.store.update({ question: { index, poll, phase: 'voting' } });
  }

  #change(change: Partial<AskedQuestion>): void {
    if (this.asked) this.store.update({ question: { ...this.asked, ...change } });
  }

  /** Ignores a press while the previous one is being carried out. */
  async #alone(work: () => unknown): Promise<void> {
    const isHasty = this.asked?.answer && performance.now() < this.#skippedAt + HASTE_MS;
    if (this.#isBusy || isHasty) return;
    this.#isBusy = true;
    try {
      await work();
    } finally {
      this.#isBusy = false;
      this.store.update({});
    }
  }
}
