/** Skips the stretches of a lesson in which nothing visible happens. */

import { isBackground } from '../engine/frame';
import type { App } from './app';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'guide'>;

/** On-screen times: the calm before a skip, the least worth skipping, and the run-up that stays. */
const DWELL_MS = 1000;
const WORTH_MS = 1500;
const LEAD_MS = 400;
const LABEL_MS = 2500;
/** While news spreads by gossip, a skip covers at most this much virtual time. */
const ROUND_MS = 1000;
/** The other views show background activity, so no time is idle in them. */
const VIEWS = ['', 'ring', 'sequence', 'versions', 'history'];

export class IdleSkipper {
  /** The virtual time that was just skipped; 0 once its label has expired. */
  skipped_ms = 0;
  #calmSince = 0;
  #isBusy = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly app: Deps) {
    app.session.on('moved', () => {
      const real = performance.now();
      if (this.#isBusy || !this.#isIdle) this.#calmSince = real;
      else if (real - this.#calmSince >= DWELL_MS) app.ui.guard(this.skip());
    });
    app.ui.on('step', () => {
      this.#calmSince = performance.now();
    });
  }

  get #isIdle(): boolean {
    const { run, ui, playback, guide } = this.app;
    const isGuided = guide.phase === 'playing' || (guide.isLesson && guide.phase === 'task');
    if (!isGuided || !playback.goal || playback.beats.isPlaying) return false;
    if (!playback.player.playing) return false;
    for (let i = 0; i < run.frame.messages; i++) if (!isBackground(run.frame.kind(i))) return false;
    const isLoaded = run.snap?.loads?.some(
      (one) => one.at_ms + one.workload.for_ms > run.frame.now,
    );
    return VIEWS.includes(ui.view) && !isLoaded;
  }

  /** Jumps to just before the next event, unless that is near. It never passes the step's goal. */
  async skip(): Promise<void> {
    const { run, ui, playback } = this.app;
    const { goal, player } = playback;
    const { kept } = run;
    // The reader may act, pause or go on while the engine is working.
    const isCurrent = () => goal === playback.goal && kept === run.kept;
    this.#isBusy = true;
    try {
      const to = (await this.#idleUntil()) - (LEAD_MS * player.rate) / 1000;
      const from = run.frame.now;
      if (to - from < (WORTH_MS * player.rate) / 1000) return;
      let isMet = false;
      // The engine counts whole nanoseconds, so it may stop just short of `to`.
      while (!isMet && isCurrent() && player.playing && run.frame.now < to - 0.001) {
        await player.pause();
        isMet = isCurrent() && (await playback.advance(to));
        if (!isMet && goal === playback.goal) player.play();
      }
      if (run.frame.now <= from) return;
      this.#label(run.frame.now - from);
      if (isMet) playback.emit('goal');
      ui.changed();
    } finally {
      this.#isBusy = false;
      this.#calmSince = performance.now();
    }
  }

  async #idleUntil(): Promise<number> {
    const { run, session, playback, guide } = this.app;
    const { attempt } = guide;
    // The time belongs to the reader, unless a reply or the task's next item is on its way.
    if (attempt?.dueAt === null && !run.pending()) return run.frame.now;
    const next = (await session.ask('beat', {}))?.from_ms;
    const news = run.snap?.news;
    const isSpreading = news && news.kind !== 'failure' && news.uninformed.length > 0;
    const end = attempt ? (attempt.dueAt ?? next ?? run.frame.now) : playback.limit;
    return Math.min(end, next ?? end, isSpreading ? run.frame.now + ROUND_MS : end);
  }

  #label(ms: number): void {
    this.skipped_ms = ms;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.skipped_ms = 0;
      this.app.ui.changed();
    }, LABEL_MS);
  }
}
