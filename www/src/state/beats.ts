/**
 * Next: the run goes on by one beat, slowly enough for the eye, and then time stands still. The
 * engine says what a beat is; here it is played, selected and told.
 */

import type { BeatView } from '../engine/types';
import type { Stores } from './app';
import { Course, legsOf } from './course';
import { isShop } from './shop/scenario';
import { foremost } from './telling';

const NOTHING_TO_COME = 'Nothing more happens until you act.';
const PRESS_PLAY = 'Press Play to let time pass.';
const STATUS_WORDS = {
  healthy: 'The ring is healthy.',
  degraded: 'The ring stays degraded.',
  unknown: '',
  recovering: 'The ring is still recovering in the background.',
};
/** While beats follow each other by themselves, a sentence stays so long, and by its length. */
const READ_MS = 900;
const LETTER_MS = 28;
/** How often an unattended step checks that it is moving. */
const LOOK_MS = 200;

export class Beats {
  /** Beats follow each other by themselves. */
  isGoing = false;
  /** How Play goes on: beat by beat, or at the fixed speed. */
  isChosen = false;
  #app: Stores;
  #beat: BeatView | null = null;
  #course: Course | null = null;
  #asked: Promise<BeatView | null> | null = null;
  #ended: (() => void) | null = null;
  /** Counts the calls of `stop`, which also cancel a step that is still being looked for. */
  #stops = 0;
  /** Where the beats began that were played; Back goes there. */
  #starts: number[] = [];
  /** What stands below the stage, and of which moment it speaks. */
  #told = { text: '', at: Number.NaN };

  constructor(app: Stores) {
    this.#app = app;
  }

  /** A beat passes now, or is about to. */
  get isPlaying(): boolean {
    return this.#asked !== null || this.#beat !== null;
  }

  /** How long the silence was that passes now; 0 while there is none. */
  get silence(): number {
    return this.#course?.silence ?? 0;
  }

  /** The sentence of the beat at this moment; empty where none has been told. */
  get text(): string {
    if (this.#beat) return this.#tell(this.#beat);
    return this.#told.at === this.#app.run.frame.now ? this.#told.text : '';
  }

  /**
   * One beat further. While one passes it goes to its end instead. Fulfilled when time stands
   * still again; false when nothing was to come. `find` may choose the beat instead of the engine.
   */
  async next(find = () => this.#app.session.ask('beat', {})): Promise<boolean> {
    // Who presses twice at once means the beat that is being looked for.
    if (this.#asked) await this.#asked;
    if (this.#beat) return this.#finish(this.#beat);
    const app = this.#app;
    app.playback.emit('seek');
    this.#asked = app.playback.player
      .pause()
      .then(find)
      .finally(() => {
        this.#asked = null;
      });
    const { source } = app.run;
    const stops = this.#stops;
    app.ui.changed();
    const beat = await this.#asked;
    // Somebody has opened another run meanwhile.
    if (source !== app.run.source || stops !== this.#stops) return true;
    app.run.acted = true;
    const { now } = app.run.frame;
    if (!beat) {
      const status = app.run.snap?.health?.health.status ?? 'healthy';
      const rest = status === 'recovering' ? PRESS_PLAY : NOTHING_TO_COME;
      this.#told = { text: `${STATUS_WORDS[status]} ${rest}`, at: now };
      app.ui.changed();
      return false;
    }
    this.#starts = [...this.#starts.filter((start) => start < now), now];
    this.#beat = beat;
    this.#select(beat);
    this.#course = new Course(now, legsOf(now, beat.to_ms, beat.messages));
    await new Promise<void>((ended) => {
      this.#ended = ended;
      app.playback.player.follow(this.#course, () => void this.#finish(beat));
      app.ui.changed();
    });
    return true;
  }

  /** Like `next`, but skips the rest of the animation if that stands still, so that it always ends. */
  async nextUnattended(): Promise<boolean> {
    const step = this.next();
    for (;;) {
      const look = new Promise<void>((resolve) => setTimeout(resolve, LOOK_MS));
      const isMore = await Promise.race([step, look]);
      if (typeof isMore === 'boolean') return isMore;
      if (this.#beat && this.#app.playback.player.isStill) await this.#finish(this.#beat);
    }
  }

  /** To where the newest beat began; false where there is none to go back to. */
  async back(): Promise<boolean> {
    const app = this.#app;
    this.stop();
    const start = this.#starts.findLast((ms) => ms < app.run.frame.now);
    if (start === undefined) return false;
    this.#starts = this.#starts.filter((ms) => ms < start);
    await app.playback.player.pause();
    await app.playback.seek(start);
    return true;
  }

  /** Beat after beat; where nothing is to come the ring lives on at the fixed speed. */
  async go(): Promise<void> {
    this.isGoing = true;
    this.#app.ui.changed();
    while (this.isGoing) {
      const isMore = await this.next();
      if (!this.isGoing) return;
      if (!isMore) {
        this.isGoing = false;
        this.#app.playback.play();
        return;
      }
      const letters = this.text.length;
      await new Promise((wait) => setTimeout(wait, READ_MS + letters * LETTER_MS));
    }
  }

  /** Plays steps back to back while the condition holds, then leaves time paused. */
  async goWhile(condition: () => boolean, find?: () => Promise<BeatView | null>): Promise<void> {
    if (this.isGoing) return;
    this.isGoing = true;
    try {
      while (this.isGoing && condition()) if (!(await this.next(find))) break;
    } finally {
      this.isGoing = false;
      this.#app.ui.changed();
    }
  }

  /** The beat under way ends here. */
  interrupt(): void {
    if (this.#beat) this.#end();
  }

  /** Time is somebody else's again: it stands still where it is, or is sent elsewhere. */
  stop(): void {
    this.#stops += 1;
    this.isGoing = false;
    this.#end();
  }

  /** Another run: nothing of it has been told. */
  forget(): void {
    this.stop();
    this.#starts = [];
    this.#told = { text: '', at: Number.NaN };
    this.isChosen = this.#app.run.isScripted && !isShop(this.#app.run);
  }

  async #finish(beat: BeatView): Promise<boolean> {
    const app = this.#app;
    await app.playback.player.pause();
    if (this.#beat !== beat) return true;
    // A guide may let time go no further.
    const end = Math.min(beat.to_ms, app.playback.limit);
    // Advancing, unlike seeking, notices a goal on the way. The engine counts whole nanoseconds.
    while (app.playback.goal && app.run.frame.now < end - 1e-5 && this.#beat === beat) {
      const { goal } = app.playback;
      if (await app.playback.advance(end)) app.playback.emit('goal');
      else continue;
      if (goal === app.playback.goal) break;
    }
    if (app.run.frame.now < end) await app.playback.goTo(end);
    if (beat.about.node !== undefined) this.#select(beat);
    await app.session.pull();
    this.#told = { text: beat.text ?? this.#tell(beat), at: app.run.frame.now };
    if (this.#beat === beat) this.#end();
    app.ui.changed();
    return true;
  }

  #end(): void {
    const ended = this.#ended;
    this.#beat = null;
    this.#course = null;
    this.#ended = null;
    this.#app.playback.player.follow(null);
    ended?.();
  }

  /** What of the beat has happened so far, by the event that explains most. */
  #tell({ events }: BeatView): string {
    const told = this.#app.run.marks.filter((event) => events.includes(event.id));
    // Once there is an answer, nobody asks any more who passed the request on.
    const isAnswered = told.some(({ kind }) => kind === 'answer');
    return foremost(told.filter(({ kind }) => !isAnswered || kind !== 'forward'))?.text ?? '';
  }

  #select({ about: { key, node = -1 } }: BeatView): void {
    if (key !== undefined) this.#app.ui.select({ tab: 'key', key });
    // One that is about to join is not there yet.
    else if (node >= 0 && node < this.#app.run.frame.nodes)
      this.#app.ui.select({ tab: 'node', node });
  }
}
