/** Play in a lesson: from screen to screen by itself, up to the next question or task. */

import type { App } from './app';
import { verdictOf, wordsOf } from './content/format';
import type { Phase } from './guide/machine';
import { isInShortLecture, slideOfLecture } from './lecture-place';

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
  /** The screen that is being read, and since when. */
  #read = { at: -1, screen: 0, since: 0 };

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
    const phase = this.#phase;
    if (!guide.isLesson || guide.detour || phase === 'task') return false;
    if (phase === 'asked') {
      this.#app.ui.say(ANSWER_FIRST);
      return true;
    }
    this.isOn = true;
    if (phase === 'playing') this.#app.playback.play();
    else if (phase === 'over') this.#on();
    return true;
  }

  stop(): void {
    this.isOn = false;
    this.#rest();
  }

  /** A screen before the step's own only has to be read, like a step that is over. */
  get #phase(): Phase {
    const { isIntro, phase } = this.#app.guide;
    return isIntro ? 'over' : phase;
  }

  #look(): void {
    const { isLesson, at, screen, isLast, isStepOver, step, shown, trace } = this.#app.guide;
    const phase = this.#phase;
    const isNew = at !== this.#read.at || screen !== this.#read.screen;
    if (isNew) this.#read = { at, screen, since: performance.now() };
    if (phase !== 'asked' && this.#app.ui.notice === ANSWER_FIRST) this.#app.ui.notice = '';
    if (!this.isOn) return;
    const isEnd = (isStepOver && isLast) || (slideOfLecture(this.#app) ?? 'outline') !== 'outline';
    const waits = phase === 'asked' || phase === 'task' || isEnd;
    if (!isLesson || waits) {
      this.stop();
      this.#app.ui.changed();
      return;
    }
    const isDue = phase === 'over' && !this.#app.ui.isNodeMenuOpen;
    if (!isDue || isNew) this.#rest();
    if (!isDue || this.wait_ms || !step) return;
    const verdict = screen === 0 ? verdictOf(step, trace) : '';
    const texts = [shown?.say, ...((screen === 0 && step.recap) || [])];
    // A sentence was read while its step played; an answer has only just come.
    const read = verdict ? 0 : performance.now() - this.#read.since;
    const words = wordsOf(verdict || texts.join(' ')) * WORD_MS;
    this.wait_ms = Math.round(Math.max(SENTENCE_MS, words - read));
    this.#timer = setTimeout(() => this.#on(), this.wait_ms);
    this.#app.ui.changed();
  }

  #on(): void {
    this.#rest();
    const app = this.#app;
    const inLecture = async () => (await import('./lecture')).continueLecture(app);
    app.ui.guard(isInShortLecture(app) ? inLecture() : app.guide.next());
  }

  #rest(): void {
    clearTimeout(this.#timer);
    this.wait_ms = 0;
  }
}
