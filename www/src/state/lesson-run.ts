/** The page's run, as a guide moves it. */

import { Speaker } from '../features/lessons/speaker';
import type { App } from './app';
import type { Goal, Look, Predicate } from './content/format';
import type { ScenarioJson } from './content/scenarios';
import { Going } from './going';
import { keepDone } from './guide/done';
import { keepReading, readingOf } from './guide/kept';
import type { Reading, Run } from './guide/reading';

export class PageRun implements Run {
  readonly going: Going;
  readonly speaker: Speaker;
  #app: App;
  /** What the next run that is opened brings along of its reader. */
  offered: Reading | null = null;
  /** A run is looked up once: whatever is opened later is new to its reader. */
  #isRecalled = false;
  #goal: Goal | null = null;
  /** A node that is to be shown and has not come yet. */
  #awaited: Look | null = null;
  /** How fast time went before a guide said so. */
  #rate: number | null = null;

  constructor(app: App) {
    this.#app = app;
    this.going = new Going(app);
    this.speaker = new Speaker(app);
    app.addEventListener('change', () => {
      const look = this.#awaited;
      if (look?.node && app.nodeIndex(look.node) >= 0) this.show({ ...look, speed_ms: undefined });
    });
  }

  /** Time goes no further than here. */
  get limit(): number {
    return this.#goal?.at_ms ?? Infinity;
  }

  /** One slice of time, up to the goal at most. Whoever plays waits for no more than that. */
  async tick(to: number): Promise<void> {
    if (await this.#slice(to)) this.#app.guide.reached().catch((e: unknown) => this.#app.say(e));
  }

  /** Answers whether that has brought the run to the goal. */
  async #slice(to: number): Promise<boolean> {
    const goal = this.#goal;
    const moved = await this.#app.tick(to, goal?.until && JSON.stringify(goal.until));
    const isThere = moved.met || this.now() >= this.limit;
    return goal !== null && goal === this.#goal && isThere;
  }

  async finish(): Promise<void> {
    const app = this.#app;
    const goal = this.#goal;
    await app.player.pause();
    while (goal && goal === this.#goal && !app.fatal) {
      const isThere = await this.#slice(Math.min(app.frame.until, this.limit));
      if (isThere) return app.guide.reached();
    }
  }

  show(look: Look): void {
    const app = this.#app;
    const { node: name = '', key = '', op = '', speed_ms } = look;
    if (speed_ms !== undefined) {
      this.#rate ??= app.player.rate;
      app.setRate(speed_ms);
    }
    // What the page does not have yet is shown on the ring.
    if (look.view) app.view = look.view;
    const node = name ? app.nodeIndex(name) : -1;
    this.#awaited = name && node < 0 ? look : null;
    const tab = op ? 'op' : node >= 0 ? 'node' : key ? 'key' : 'ring';
    app.select({ tab, node, key, op });
  }

  release(): void {
    if (this.#rate !== null) this.#app.setRate(this.#rate);
    this.#rate = null;
  }

  async load(scenario: string, source: ScenarioJson): Promise<void> {
    await this.#app.load(scenario);
    this.#app.source = source;
  }

  /** For when this tab is loaded again. */
  save(): void {
    if (this.#app.isWhole) keepReading(this.#app.guide.reading, this.#app.kept);
  }

  recall(): Reading | null {
    const { offered } = this;
    this.offered = null;
    if (offered || this.#isRecalled || !this.#app.isWhole) return offered;
    this.#isRecalled = true;
    return readingOf(this.#app.kept);
  }

  now = () => this.#app.frame.now;
  /** The scenario with every command so far. */
  script = () => this.#app.kept;
  seek = (ms: number) => this.#app.seek(ms);
  play = () => this.#app.play();
  pause = () => this.going.through(() => this.#app.pause());
  freshSeed = () => this.#app.freshSeed();
  changed = () => this.#app.changed();
  keep = (title: string, steps: number): void => {
    if (this.#app.isWhole) keepDone(title, steps);
  };
  begin(): Promise<null> {
    if (this.#app.guide.isLesson) this.tell();
    return this.#app.ask('begin', {});
  }
  tell = () => void this.#app.dispatchEvent(new Event('step'));
  aim(goal: Goal | null): void {
    this.#goal = goal;
  }
  holds(questions: readonly Predicate[]): Promise<boolean[]> {
    return this.#app.ask('holds', { questions: questions.map((one) => JSON.stringify(one)) });
  }
}
