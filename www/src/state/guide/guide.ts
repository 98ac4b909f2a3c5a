/**
 * Takes a reader through a scenario's guide, step by step: a question before the run shows the
 * answer, a task that ends by what the run has come to. It decides where time stops and nothing
 * else; whatever the reader does meanwhile is allowed.
 */

import { isList, isTimed, type Step, settingsAt, under, withAsk } from '../content/format';
import type { ScenarioJson } from '../content/scenarios';
import { animationMode } from './animations';
import { Attempt } from './attempt';
import type { Phase, Reading, Run, Trace } from './reading';
import { demonstrationOf } from './solution';
import { goalOf, revealedBy, ringOf } from './step';

/** Between two looks whether a step has begun or ended. */
const BUSY_MS = 20;

export class Guide {
  /** The scenario whose guide this is, as it was before anybody acted. */
  scenario: ScenarioJson = {};
  steps: readonly Step[] = [];
  at = 0;
  phase: Phase = 'over';
  /** Set while a task waits for the reader. */
  attempt: Attempt | null = null;
  /** The task is being done once more, on a ring that nobody has seen. */
  isFresh = false;
  /** On a wall: one sentence, large, beside the ring. */
  isPresented = false;
  /** Where the reader left a guide for something else. */
  left: { scenario: ScenarioJson; at: number } | null = null;
  #run: Run;
  #traces: Trace[] = [];
  /** Where to come back to after a fresh ring. */
  #home = { script: '', at_ms: 0 };
  /** A step begins or ends: nothing else may begin meanwhile. */
  #isBusy = false;
  #isHurried = false;
  /** What is opened now is opened by the guide itself. */
  #isLoading = false;

  constructor(run: Run) {
    this.#run = run;
  }

  get isOpen(): boolean {
    return this.steps.length > 0;
  }

  get isList(): boolean {
    return isList(this.steps);
  }

  /** It leads its reader through a run just now, and is no list of tasks. */
  get isLesson(): boolean {
    return this.isOpen && !this.isList && this.phase !== 'ready';
  }

  get step(): Step | undefined {
    return this.steps[this.at];
  }

  get trace(): Trace | undefined {
    return this.#traces[this.at];
  }

  traceAt(at: number): Trace | undefined {
    return this.#traces[at];
  }

  get isLast(): boolean {
    return this.at === this.steps.length - 1;
  }

  /** Whether "Show me" has something to run. A task without `do` only needs time to pass. */
  get canShow(): boolean {
    const { do: task, until } = this.step ?? {};
    return this.phase === 'task' && Boolean(task ? task.solution : until);
  }

  /** The task is solved, and can be repeated on another ring. */
  get isAgain(): boolean {
    return this.phase === 'over' && (this.trace?.again ?? 0) > 0;
  }

  /** Opens a scenario at its first step, or at a later one. */
  async open(scenario: ScenarioJson, at = 0): Promise<void> {
    // Who chooses another while one opens means the other.
    while (this.#isBusy) await new Promise((later) => setTimeout(later, BUSY_MS));
    await this.#alone(async () => {
      this.#take(scenario);
      this.phase = 'playing';
      await this.#load(JSON.stringify(scenario)).catch((error: unknown) => {
        this.steps = [];
        throw error;
      });
      await this.#enter(Math.min(at, this.steps.length - 1));
    });
  }

  /**
   * The page has opened something by itself, and somebody may want to move it: a list of tasks
   * begins at once, any other guide when the reader says so.
   */
  async opened(scenario: ScenarioJson, at = 0, saved?: Reading): Promise<void> {
    if (this.#isLoading) return;
    const reading = saved ?? this.#run.recall();
    if (reading) return this.#resume(reading);
    const isKnown = scenario.title === this.scenario.title;
    // Another ring for the same guide is an experiment of the reader's: the guide waits.
    if (isKnown && ringOf(scenario) !== ringOf(this.scenario)) return this.close();
    this.close();
    this.#take(scenario);
    this.at = Math.max(0, Math.min(at, this.steps.length - 1));
    this.phase = 'ready';
    if (this.isList) await this.start();
  }

  /** A link leads to a step: what comes before it is done. */
  async arrive(at: number): Promise<void> {
    if (at <= 0 || at >= this.steps.length) return;
    this.at = at;
    if (this.isList) await this.start();
    else this.#run.changed();
  }

  /** For a page that is loaded again; nothing where nobody reads. */
  get reading(): Reading | null {
    if (!this.isOpen || this.phase === 'ready') return null;
    const { scenario, at, phase, isFresh, isPresented } = this;
    const { isHinted = false, hasActed: isMoving = false } = this.attempt ?? {};
    const [traces, home] = [this.#traces, this.#home];
    return { scenario, at, phase, traces, home, isFresh, isHinted, isMoving, isPresented };
  }

  /** The run is back as it was, and so is its reader: what was asked and done still counts. */
  async #resume(reading: Reading): Promise<void> {
    await this.#alone(async () => {
      this.#take(reading.scenario);
      const { at, phase, isFresh, isPresented } = reading;
      Object.assign(this, { at, phase, isFresh, isPresented });
      this.#traces = reading.traces;
      this.#home = reading.home;
      const { step, trace } = this;
      if (!step || !trace) return;
      const now = this.#run.now();
      const isUnderWay = phase === 'task' || phase === 'playing';
      // Its questions count from where the step began.
      if (isUnderWay && now !== trace.start_ms) await this.#run.seek(trace.start_ms);
      await this.#run.begin();
      if (isUnderWay && now !== trace.start_ms) await this.#run.seek(now);
      this.#show(step);
      if (phase === 'task') this.#set(step);
      if (phase === 'playing') this.#play();
      if (reading.isHinted) this.attempt?.hint();
      if (reading.isMoving) this.attempt?.acted();
      this.#run.changed();
    });
  }

  async start(): Promise<void> {
    if (this.isOpen) await this.#alone(() => this.#enter(this.at));
  }

  /** The guide goes; one line stays, which leads back. */
  close(): void {
    if (this.isOpen) this.left = { scenario: this.scenario, at: this.at };
    this.steps = [];
    this.isPresented = false;
    this.#rest();
    this.#run.showTable(false);
    this.#run.aim(null);
    this.#run.release();
    this.#run.changed();
  }

  async comeBack(): Promise<void> {
    const { left } = this;
    if (left) await this.open(left.scenario, left.at);
  }

  /** The reader's way on: the next step, or the end of what is playing. */
  async next(): Promise<void> {
    // Who presses on the way to a step wants to see its end.
    if (this.#isBusy) this.#isHurried = true;
    if (this.#isBusy) return;
    if (this.phase === 'ready') return this.start();
    if (this.phase === 'playing') return this.#run.finish();
    if (this.phase !== 'over') return;
    if (!this.isLast) await this.#alone(() => this.#enter(this.at + 1));
    await this.#goOn();
  }

  /** Replays the task with its reference solution in place of the reader's commands. */
  async showSolution(): Promise<void> {
    if (this.canShow) await this.#alone(() => this.#demonstrate('shown'));
  }

  /** Leaves a task. Its solution runs unseen, because the later steps may build on it. */
  async skip(): Promise<void> {
    const { trace, at } = this;
    if (this.phase !== 'task' || !trace || this.#isBusy) return;
    Object.assign(trace, { ending: 'skipped', again: 0 });
    // A solution that cannot run must not block the way on.
    if (this.canShow) await this.#alone(() => this.#demonstrate('skipped')).catch(() => {});
    await (this.attempt ? this.reached() : this.#run.finish());
    if (this.isList) this.#run.play();
    else if (this.at === at) await this.next();
  }

  async back(): Promise<void> {
    if (this.at > 0) await this.#alone(() => this.#enter(this.at - 1));
    await this.#goOn();
  }

  /** Each press counts, also one that came on the way to a step that only stands to be read. */
  async #goOn(): Promise<void> {
    if (!this.#isHurried || this.phase !== 'over') return;
    this.#isHurried = false;
    await this.next();
  }

  /** The step from its beginning, as if nobody had acted in it. */
  async again(): Promise<void> {
    const { trace, step } = this;
    if (!trace || !step) return;
    const isLost = trace.truth === -1;
    const bet = isLost || step.quiz ? null : trace.bet;
    await this.#alone(async () => {
      await this.#run.pause();
      await this.#load(isLost ? JSON.stringify(this.#planned()) : trace.before);
      await this.#run.seek(trace.start_ms);
      this.#traces.length = this.at + 1;
      Object.assign(trace, { end_ms: null, truth: null, bet });
      await this.#begin(step);
    });
  }

  /** The reader bets on a choice, or on none with -1; then the run shows which is true. */
  choose(bet: number): void {
    const { trace, step } = this;
    if (this.phase !== 'asked' || !trace || bet >= (step?.ask?.choices.length ?? 0)) return;
    trace.bet = bet;
    if (step?.quiz) trace.truth = step.quiz.choices.findIndex(({ right }) => right);
    if (step?.quiz) this.#finish();
    else this.#play();
  }

  present(isPresented: boolean): void {
    this.isPresented = isPresented;
    this.#run.changed();
  }

  /** The reader has issued a command. The first one in a task starts the clock. */
  acted(): void {
    const isFirst = this.attempt?.hasActed === false;
    this.attempt?.acted();
    if (isFirst && !this.isList) this.#run.play();
  }

  /** Time stands where the step aimed at. */
  async reached(): Promise<void> {
    const { trace, step } = this;
    if (!trace || !step || trace.end_ms !== null || this.phase === 'asked') return;
    this.#run.aim(null);
    trace.end_ms = this.#run.now();
    if (this.isList) return this.#tick();
    this.#isBusy = true;
    try {
      await this.#run.pause();
      trace.after = this.#run.script();
      const isUnsolved = trace.ending && !(await this.#run.holds([step.until ?? {}]))[0];
      if (isUnsolved) trace.ending = 'skipped';
      if (step.ask) {
        const so = await this.#run.holds(step.ask.choices.map(({ when }) => when));
        trace.truth = so.filter(Boolean).length === 1 ? so.indexOf(true) : -1;
        const look = revealedBy(step, trace.truth);
        if (look) this.#run.show(look);
      }
    } finally {
      this.#isBusy = false;
    }
    this.#finish();
  }

  /** Time has passed, or the reader has gone to another moment. */
  moved(): void {
    if (this.#isBusy) return;
    this.attempt?.check().catch(() => {});
    if (!this.isList) return;
    const now = this.#run.now();
    const before = this.#traces.findIndex((trace) => (trace?.end_ms ?? 0) > now);
    if (before < 0) return;
    this.#traces.length = before;
    void this.#alone(() => this.#enter(before));
  }

  // ── steps ───────────────────────────────────────────────────────────────────────────────────

  #take(scenario: ScenarioJson): void {
    this.#rest();
    this.scenario = scenario;
    this.steps = (scenario.guide ?? []).map(withAsk);
    this.#traces = [];
    this.isFresh = false;
    this.at = 0;
    if (this.isOpen) this.left = null;
    this.#run.aim(null);
  }

  async #enter(at: number): Promise<void> {
    const step = this.steps[at];
    if (!step) return;
    const [known, before] = [this.#traces[at], this.#traces[at - 1]];
    this.at = at;
    if (this.isList) return this.#begin(step);
    // On its way there it is neither asked nor done.
    this.#isHurried = false;
    this.#rest();
    this.#run.aim(null);
    this.phase = 'playing';
    await this.#run.pause();
    if (known && known.end_ms !== null) return this.#revisit(step, known);
    const ended = this.isFresh ? this.#home.at_ms : (before?.end_ms ?? this.#run.now());
    // What was done after the last step's end is not undone, unless this one ends at a moment.
    const here = step.at_ms === undefined ? Math.max(ended, this.#run.now()) : ended;
    const start = step.from_ms ?? (step.with ? 0 : here);
    // What only stands to be read needs no other ring than the one in view.
    if (!this.isFresh || isTimed(step)) {
      if (step.with) await this.#under(at);
      else if (this.isFresh) await this.#load(this.#home.script);
      this.isFresh = false;
      if (start !== this.#run.now()) await this.#run.seek(start);
    }
    await this.#begin(step);
  }

  /** The run so far under other settings; without what the reader did, where that cannot be. */
  async #under(at: number): Promise<void> {
    const so = JSON.parse(this.isFresh ? this.#home.script : this.#run.script()) as ScenarioJson;
    try {
      await this.#load(JSON.stringify(under(so, this.steps[at]?.with)));
    } catch {
      await this.#load(JSON.stringify(this.#planned()));
    }
  }

  /** The scenario as it was written, under the settings of this step. */
  #planned(): ScenarioJson {
    return under(this.scenario, settingsAt(this.steps, this.at));
  }

  async #begin(step: Step): Promise<void> {
    const known = this.trace;
    const start_ms = this.#run.now();
    const before = this.#run.script();
    const again = step.try_again ?? 0;
    const blank = { end_ms: null, bet: null, truth: null, again };
    this.#traces[this.at] = known ?? { before, after: before, start_ms, ...blank };
    if (known) Object.assign(known, { ticked: undefined, ending: undefined });
    // The last step counts only when it is over, because that completes the lesson.
    if (!this.isLast) this.#keep();
    this.#show(step);
    await this.#run.begin();
    if (step.ask && this.trace?.bet === null) this.phase = 'asked';
    else if (step.do || this.isList) this.#set(step);
    else if (step.until || step.at_ms !== undefined) return this.#play();
    else return this.#finish();
    this.#run.changed();
  }

  #show({ look, table }: Step): void {
    this.#run.showTable(false);
    if (look) this.#run.show(look);
    if (table) this.#run.showTable(true);
  }

  /** A task waits for its reader. */
  #set(step: Step): void {
    this.#rest();
    this.phase = 'task';
    this.#run.aim({ until: step.until });
    if (this.trace) this.attempt = new Attempt(this.#run, step, this.trace, this.isList);
  }

  async #demonstrate(ending: Trace['ending']): Promise<void> {
    const { step, trace } = this;
    if (!step || !trace) return;
    await this.#run.pause();
    if (step.do) {
      const shown = demonstrationOf(this.#planned(), this.steps, this.at, trace.start_ms);
      const { before, solved, start_ms } = shown;
      await this.#load(solved);
      await this.#run.seek(start_ms);
      await this.#run.begin();
      this.#show(step);
      this.#traces.length = this.at + 1;
      // A list reopens every task that ended after the present.
      for (const done of this.isList ? this.#traces : []) {
        if (done?.end_ms) done.end_ms = Math.min(done.end_ms, start_ms);
      }
      Object.assign(trace, { before, start_ms });
    }
    this.#rest();
    this.isFresh = this.#isHurried = false;
    Object.assign(trace, { ending, again: 0, ticked: undefined });
    this.#play();
  }

  #play(): void {
    this.phase = 'playing';
    this.#run.aim(goalOf(this.step, this.#run.now()));
    if (animationMode() !== 'hold') this.#run.play();
    this.#run.changed();
    if (this.#isHurried || animationMode() === 'skip') void this.#run.finish();
  }

  #finish(): void {
    const { trace } = this;
    if (trace) trace.end_ms ??= this.#run.now();
    this.phase = 'over';
    this.#rest();
    this.#keep();
    // Who has just done it may look at the desk, or at a node.
    if (this.step?.do && !this.isList) this.#run.tell();
    this.#run.changed();
  }

  /** A step that is over is shown as it ended. */
  async #revisit(step: Step, { after, end_ms }: Trace): Promise<void> {
    if (this.#run.script() !== after) await this.#load(after);
    if (end_ms !== null && this.#run.now() !== end_ms) await this.#run.seek(end_ms);
    this.#show(step);
    this.phase = 'over';
    this.#run.changed();
  }

  /** In a list the next task begins at once, and the ring lives on. */
  async #tick(): Promise<void> {
    this.#keep();
    if (this.at + 1 < this.steps.length) await this.#alone(() => this.#enter(this.at + 1));
    else this.#finish();
  }

  /** Repeats a solved task on a ring with other tokens. */
  async tryFresh(): Promise<void> {
    if (this.isAgain) await this.#alone(() => this.#tryFresh());
  }

  async #tryFresh(): Promise<void> {
    const { trace, step } = this;
    if (!trace || !step) return;
    if (!this.isFresh) this.#home = { script: this.#run.script(), at_ms: this.#run.now() };
    const seed = await this.#run.freshSeed();
    const { start_ms } = trace;
    const fresh = { ...this.#planned(), seed };
    await this.#load(JSON.stringify(fresh));
    await this.#run.seek(start_ms);
    this.isFresh = true;
    const before = this.#run.script();
    Object.assign(trace, { before, end_ms: null, again: trace.again - 1 });
    await this.#begin(step);
  }

  // ── one thing at a time ─────────────────────────────────────────────────────────────────────

  async #alone(work: () => Promise<void>): Promise<void> {
    if (this.#isBusy) return;
    this.#isBusy = true;
    try {
      await work();
    } finally {
      this.#isBusy = false;
    }
  }

  async #load(scenario: string): Promise<void> {
    this.#isLoading = true;
    try {
      await this.#run.load(scenario, this.#planned());
    } finally {
      this.#isLoading = false;
    }
  }

  #keep(): void {
    this.#run.keep(this.scenario.title ?? '', this.at + 1);
  }

  #rest(): void {
    this.attempt?.stop();
    this.attempt = null;
  }
}
