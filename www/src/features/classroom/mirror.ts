/** Tells a room what happens on the wall: the run, each added line, each moment, and the slide. */

import type { FromWall, Line } from '../../../shared/room-texts';
import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import { THIS_PAGE } from '../../state/release';
import { DIGEST_VERSION, pack } from '../../state/share';
import { slideOf } from './slide';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'guide'>;

/** While time moves the others are told so often where it is. */
const STEP_MS = 400;
/** The engine counts whole nanoseconds. All that happens at a moment is over one after it. */
const NEXT_MS = 1e-6;

type Say = <K extends keyof FromWall>(field: K, value: FromWall[K]) => void;

export class Mirror {
  readonly #app: Deps;
  readonly #say: Say;
  readonly #timer: ReturnType<typeof setInterval>;
  #kept = '';
  /** The scenario without its script, and the script's lines, as the others have them. */
  #ring = '';
  #lines: string[] = [];
  #slide = '';
  #now = -1;
  #settled = -1;
  #isBusy = false;

  constructor(app: Deps, say: Say) {
    this.#app = app;
    this.#say = say;
    this.#timer = setInterval(() => void this.look().catch(app.ui.say), STEP_MS);
    app.ui.on('change', this.#changed);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#app.ui.off('change', this.#changed);
  }

  /** The room may have forgotten all: it is told anew. */
  again(): void {
    this.#kept = '';
    this.#ring = '';
    this.#slide = '';
    this.#now = -1;
    this.#settled = -1;
  }

  /** An act is told at once: what it sets off is not to be seen here first. */
  #changed = (): void => {
    if (this.#app.run.kept !== this.#kept) void this.look().catch(this.#app.ui.say);
  };

  async look(): Promise<void> {
    const app = this.#app;
    // The steps that a jump passes would show their answers.
    if (this.#isBusy || !app.run.kept || app.run.fatal || app.guide.jumpTarget !== null) return;
    this.#isBusy = true;
    try {
      if (app.run.kept !== this.#kept) await this.#tellRun();
      const { now } = app.run.frame;
      if (now !== this.#now) {
        this.#now = now;
        this.#say('go', { to_ms: now, in_ms: app.playback.player.playing ? STEP_MS : 0 });
      } else if (now !== this.#settled && !app.playback.player.playing) await this.#settle();
      this.#tellSlide();
    } finally {
      this.#isBusy = false;
    }
  }

  #tellSlide(): void {
    const slide = slideOf(this.#app);
    const text = JSON.stringify(slide);
    if (text !== this.#slide) this.#say('slide', slide);
    this.#slide = text;
  }

  async #tellRun(): Promise<void> {
    const { kept, given, frame } = this.#app.run;
    const { selection } = this.#app.ui;
    const { script = [], guide, ...ring } = JSON.parse(kept) as ScenarioJson;
    const [name, lines] = [JSON.stringify(ring), script.map((line) => JSON.stringify(line))];
    const isLonger = this.#lines.every((line, i) => line === lines[i]);
    const isSame = name === this.#ring && isLonger && lines.length >= this.#lines.length;
    this.#kept = kept;
    const news = script.slice(this.#lines.length);
    [this.#ring, this.#lines] = [name, lines];
    // A `go` must follow.
    this.#now = -1;
    if (isSame) {
      for (const line of news) this.#say('line', line as Line);
      return;
    }
    const { tab, node, key, op } = selection;
    const made = { digest: '', digest_version: DIGEST_VERSION, ...THIS_PAGE };
    const run = { scenario: { ...ring, script }, given, at_ms: frame.now, ...made };
    const shown = { selection: { tab, node, key, op } };
    const link = `#run=1.${await pack(JSON.stringify({ ...run, ...shown }))}`;
    this.#say('run', { link });
  }

  /** Time stands: all that happens at this moment happens, and the digests are compared. */
  async #settle(): Promise<void> {
    const app = this.#app;
    // This move would end a story, and undo a seek that is under way.
    if (app.ui.stories?.isOpen || app.session.isSeeking) return;
    // It would also rewind a step that is running to its end.
    if (app.guide.isBetweenSteps || app.guide.phase === 'playing') return;
    const before = app.run.frame.now;
    await app.playback.goTo(before + NEXT_MS);
    const { now } = app.run.frame;
    [this.#now, this.#settled] = [now, now];
    const digest = await app.session.ask('digest', {});
    if (app.run.frame.now !== now || app.playback.player.playing) return;
    this.#say('go', { to_ms: now, in_ms: 0 });
    this.#say('at', { ms: now, digest });
  }
}
