/**
 * Plays the wall's run: its scenario, each line that is added, and each moment that it comes to.
 * Every device computes the run itself, and says by a digest that it is the same.
 */

import type { FromSeat, Line, Slide, ToAll } from '../../../shared/room-texts';
import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import type { Way } from '../../state/player';
import { updateFor } from '../../state/release';
import { type Run, readRun } from '../../state/share';
import type { NeedsUpdate } from '../../state/update';
import { SlideDisplay } from './slide-display';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

/** So long nothing new has come: the wall stands, and the digest counts. */
const QUIET_MS = 300;
/** A command takes effect one nanosecond after the latest event. */
const NANOSECOND_MS = 1e-6;

export class Follower {
  /** A branch of one's own: the wall goes on without it. */
  isPrivate = false;
  /** Set if the presenter has a newer release. */
  needsUpdate: NeedsUpdate | undefined;
  /** Whether this page is too old to open the presenter's run. */
  isTooOld = false;
  readonly #app: Deps;
  readonly #say: (at: FromSeat['at']) => void;
  readonly #display: SlideDisplay;
  #slide: Slide | null = null;
  #link = '';
  #run: Run | null = null;
  #lines: Line[] = [];
  /** Commands of one instant must run together, so these wait for the `go` that follows them. */
  #arriving: Line[] = [];
  #go: ToAll['go'] | null = null;
  /** What stands in the page: so many lines of this link's run. */
  #shown = { link: '', lines: 0, kept: '' };
  #isDue = false;
  /** The page must have begun before a run can be played in it. */
  #isBusy = true;
  #quiet: ReturnType<typeof setTimeout> | undefined;

  constructor(app: Deps, say: (at: FromSeat['at']) => void) {
    this.#app = app;
    this.#say = say;
    this.#display = new SlideDisplay(app);
  }

  begin(): void {
    void this.#work();
  }

  get hasRun(): boolean {
    return this.#link !== '';
  }

  /** Whether this device still shows another run than the presenter's. */
  get isCatchingUp(): boolean {
    return this.hasRun && !this.isPrivate && !this.isTooOld && this.#shown.link === '';
  }

  async run({ link }: ToAll['run']): Promise<void> {
    this.#link = link;
    // What comes while it is unpacked belongs to it, not to the run before.
    this.#run = null;
    [this.#lines, this.#arriving] = [[], []];
    this.#go = null;
    const run = await readRun(link);
    if (this.#link !== link) return;
    this.#run = run;
    [this.needsUpdate, this.isTooOld] = [updateFor('class', run), false];
    this.#due();
  }

  line(line: Line): void {
    this.#arriving.push(line);
  }

  go(go: ToAll['go']): void {
    this.#lines.push(...this.#arriving.splice(0));
    this.#go = go;
    this.#due();
  }

  show(slide: Slide): void {
    this.#slide = slide;
    this.#due();
  }

  /** The slide on this device. A participant who tries a figure keeps its slide. */
  get slide(): Slide | null {
    return this.#display.slide;
  }

  /** The question on the presenter screen. */
  get question(): string | undefined {
    return this.#slide?.step?.question;
  }

  /** Whether the presenter screen shows a what-if. */
  get isInWhatIf(): boolean {
    return this.#slide?.isWhatIf === true;
  }

  /** Whether the presenter has left the step or the figure that is on this device. */
  get isBehind(): boolean {
    const [own, latest] = [this.slide, this.#slide];
    return (
      own !== null && (own.view !== latest?.view || own.step?.heading !== latest.step?.heading)
    );
  }

  /** From here on the run, or the figure, is the reader's. */
  leave(): void {
    this.isPrivate = true;
    if (!this.slide?.figure || this.#display.isViewChanged) this.#display.clear();
    this.#app.playback.player.follow(null);
    this.#app.ui.changed();
  }

  comeBack(): void {
    this.isPrivate = false;
    this.#shown = { link: '', lines: 0, kept: '' };
    if (this.#slide) this.#display.show(this.#slide);
    this.#due();
  }

  stop(): void {
    this.isPrivate = true;
    clearTimeout(this.#quiet);
  }

  /** Somebody has acted here, and not on the wall. */
  get isTouched(): boolean {
    if (this.#display.isFigureChanged) return true;
    if (this.#shown.link === '' || this.#isBusy) return false;
    return this.#app.run.kept !== this.#shown.kept || this.#display.isViewChanged;
  }

  #due(): void {
    this.#isDue = true;
    if (!this.#isBusy) void this.#work();
  }

  async #work(): Promise<void> {
    this.#isBusy = true;
    try {
      while (this.#isDue && !this.isPrivate) {
        // What comes in one burst is played as one.
        await new Promise((soon) => setTimeout(soon, 0));
        this.#isDue = false;
        const run = this.#run;
        await this.#keepUp().catch((error) => run && run === this.#run && this.#failed(run, error));
      }
    } finally {
      this.#isBusy = false;
    }
  }

  #failed(run: Run, error: unknown): void {
    const { ui } = this.#app;
    const needsUpdate = updateFor('class', run, error);
    if (needsUpdate) {
      [this.needsUpdate, this.isTooOld] = [needsUpdate, true];
      this.#display.clear();
      ui.changed();
    } else ui.say(error);
  }

  /** Plays what has come so far. While it waits for the engine, the wall and the reader go on. */
  async #keepUp(): Promise<void> {
    const [run, link, lines, shown] = [this.#run, this.#link, [...this.#lines], this.#shown];
    const hasLeft = () => this.isPrivate || this.#shown !== shown;
    if (!run || this.isTooOld || hasLeft()) return;
    const isNear = link === shown.link && lines.length >= shown.lines;
    const isPlayed = isNear && (await this.#act(lines.slice(shown.lines)));
    if (!isPlayed && !hasLeft()) await this.#open(run, lines);
    if (hasLeft()) return;
    this.#shown = { link, lines: lines.length, kept: this.#app.run.kept };
    if (!isPlayed) this.#app.ui.changed();
    // What came meanwhile is played first: the newest moment may lie after it.
    if (this.#go && this.#run === run && !this.#isDue) await this.#move(this.#go);
    // Opening a run resets the selection.
    const isStale = !isPlayed || this.#slide !== this.slide || this.#display.isViewChanged;
    if (this.#slide && isStale && !this.isPrivate) this.#display.show(this.#slide);
  }

  /**
   * Issues each command at the time at which the presenter did. Returns false if that has failed, and
   * the run must be opened again, which after a join replays all of it.
   */
  async #act(lines: Line[]): Promise<boolean> {
    const { run, playback, actions } = this.#app;
    for (const time of new Set(lines.map(({ at_ms }) => Number(at_ms)))) {
      this.#stand();
      await playback.pause();
      if (run.frame.now < time && !this.isPrivate) await playback.goTo(time - NANOSECOND_MS);
      if (this.isPrivate || run.frame.now > time) return false;
      const [first = {}, ...further] = lines.flatMap(({ at_ms, ...it }) =>
        at_ms === time ? [it] : [],
      );
      await actions.command(first, further);
      const { script = [] } = JSON.parse(run.kept) as ScenarioJson;
      if (script.at(-1)?.at_ms !== time) return false;
    }
    return true;
  }

  async #open({ scenario, given, at_ms, selection }: Run, lines: Line[]): Promise<void> {
    const app = this.#app;
    this.#stand();
    const script = [...(scenario.script ?? []), ...(lines as typeof scenario.script & [])];
    const whole = { ...scenario, script };
    const moment = Math.max(at_ms, ...lines.map((line) => Number(line.at_ms)));
    const run = { name: scenario.title ?? '', scenario: JSON.stringify(whole) };
    await app.actions.restore({ ...run, given: given ?? script.length, at_ms: moment });
    const { nodes = [] } = app.run.snap?.ring ?? {};
    app.ui.select({ ...selection, node: nodes[selection.node] ? selection.node : -1 });
  }

  #stand(): void {
    this.#app.playback.player.follow(null);
  }

  async #move({ to_ms, in_ms }: ToAll['go']): Promise<void> {
    const app = this.#app;
    const { now } = app.run.frame;
    this.#stand();
    if (in_ms > 0 && now < to_ms) {
      app.playback.player.follow(wayTo(now, to_ms, in_ms), () => this.#arrive(to_ms));
    } else {
      await app.playback.goTo(to_ms);
      this.#arrive(to_ms);
    }
  }

  #arrive(to_ms: number): void {
    clearTimeout(this.#quiet);
    this.#quiet = setTimeout(() => void this.#tell(to_ms).catch(() => {}), QUIET_MS);
  }

  async #tell(ms: number): Promise<void> {
    const app = this.#app;
    if (this.isPrivate || this.#go?.to_ms !== ms) return;
    // The way there ends a hair before or at it; all that happens at it belongs to it.
    if (app.run.frame.now !== ms) await app.playback.goTo(ms);
    const digest = await app.session.ask('digest', {});
    if (this.#go?.to_ms === ms && !this.isPrivate) this.#say({ ms, digest });
  }
}

/** Evenly on to a moment, in so much real time. */
function wayTo(from: number, to: number, inMs: number): Way {
  let passed = 0;
  return {
    after: (realMs) => {
      passed += realMs;
      return Math.min(to, from + ((to - from) * passed) / inMs);
    },
    get isOver() {
      return passed >= inMs;
    },
  };
}
