/** Play in a lesson: from step to step by itself, up to the next question or task. */

import type { App } from './app';
import { verdictOf, wordsOf } from './content/format';

type Deps = Pick<App, 'ui' | 'playback' | 'guide'>;

/** So long somebody reads a word, and no sentence is shorter than this. */
const WORD_MS = 400;
const SENTENCE_MS = 2000;
const ANSWER_FIRST = 'The question comes first: choose an answer, or “Not sure”.';

export class Going {
  isOn = false;
  /** How long the reader has for what stands there, until the next step; 0 while none is due. */
  wait_ms = 0;
  #app: Deps;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The step that is being read, and since when. */
  #read = { at: -1, since: 0 };

  constructor(app: Deps) {
    this.#app = app;
    app.ui.on('change', () => this.#look());
    app.ui.on('menu', () => this.#look());
    app.playback.on('pause', () => this.stop());
  }

  /** False where Play is the run's own: outside of a lesson, and in a task. */
  start(): boolean {
    const { guide } = this.#app;
    if (guide.detour?.isRunning) {
      this.#app.ui.guard(guide.detour.play());
      return true;
    }
    if (!guide.isLesson || guide.detour || guide.phase === 'task') return false;
    if (guide.phase === 'asked') {
      this.#app.ui.say(ANSWER_FIRST);
      return true;
    }
    this.isOn = true;
    if (guide.phase === 'playing') this.#app.playback.play();
    else if (guide.phase === 'over') this.#on();
    return true;
  }

  stop(): void {
    this.isOn = false;
    this.#rest();
  }

  #look(): void {
    const { isLesson, phase, at, isLast, step, trace } = this.#app.guide;
    const isNew = at !== this.#read.at;
    if (isNew) this.#read = { at, since: performance.now() };
    if (phase !== 'asked' && this.#app.ui.notice === ANSWER_FIRST) this.#app.ui.notice = '';
    if (!this.isOn) return;
    const waits = phase === 'asked' || phase === 'task' || (phase === 'over' && isLast);
    if (!isLesson || waits) {
      this.stop();
      this.#app.ui.changed();
      return;
    }
    const isDue = phase === 'over' && !this.#app.ui.isNodeMenuOpen;
    if (!isDue || isNew) this.#rest();
    if (!isDue || this.wait_ms || !step) return;
    const verdict = verdictOf(step, trace);
    // A sentence was read while its step played; an answer has only just come.
    const read = verdict ? 0 : performance.now() - this.#read.since;
    const words = wordsOf(verdict || [step.say, ...(step.recap ?? [])].join(' ')) * WORD_MS;
    this.wait_ms = Math.round(Math.max(SENTENCE_MS, words - read));
    this.#timer = setTimeout(() => this.#on(), this.wait_ms);
    this.#app.ui.changed();
  }

  #on(): void {
    this.#rest();
    this.#app.guide.next().catch(this.#app.ui.say);
  }

  #rest(): void {
    clearTimeout(this.#timer);
    this.wait_ms = 0;
  }
}
