/**
 * The frame of an interactive figure: a picture, a caption and controls. Every change of a control
 * is run on the engine. A figure has stages that add one idea each. A lesson's step chooses the
 * stage with `look.depth`; elsewhere the reader does.
 *
 * The whole state is `ui.asked[id] = { stage, setup }`, which links and classes carry. Anybody may
 * replace or delete it. The same state draws the same picture on every device.
 */

import { html, nothing, type TemplateResult } from 'lit';
import * as z from 'zod/mini';
import type { App } from '../../state/app';
import { tied } from '../../state/content/format';
import { isSame } from '../../state/same';
import { sign } from '../../ui/sign';
import type { ControllingView, MakeView } from '../../ui/view';
import frameStyles from './figure.css?inline';
import { whole } from './schema';
import { type RunTrial, trialsOn } from './trial';

export interface Stage<Setup, Result> {
  name: string;
  /** What to try. A lesson says this in its own text. */
  prompt: string;
  start: Setup;
  /** The fields that the stage's controls change. The others stay as in `start`. */
  varies: readonly (keyof Setup)[];
  goal: string;
  isReached(result: Result, setup: Setup): boolean;
  /** What "Show me" and a lecturer's clicker go through. The last one reaches the goal. */
  examples: readonly Partial<Setup>[];
}

export interface Scene<Setup, Result> {
  stage: number;
  /** What the controls show. `result` may still be that of the previous setup. */
  setup: Setup;
  result: Result;
  /** Whether an audience sees it, who have tried nothing themselves. */
  isPresented?: boolean;
  change(part: Partial<Setup>): void;
}

export interface Figure<Setup, Result> {
  /** The id of its view. */
  id: string;
  name: string;
  styles: string;
  /** Checks a setup that comes from a link or from another device. */
  schema: z.ZodMiniType<Setup>;
  stages: readonly [Stage<Setup, Result>, ...Stage<Setup, Result>[]];
  run(trial: RunTrial, setup: Setup): Promise<Result>;
  picture(scene: Scene<Setup, Result>): TemplateResult;
  caption(scene: Scene<Setup, Result>): unknown;
  controls(scene: Scene<Setup, Result>): TemplateResult;
}

interface State<Setup> {
  stage: number;
  setup: Setup;
}

type Deps = Pick<App, 'ui' | 'guide' | 'session'>;

const INVALID = 'The figure’s settings in this link are invalid, so it shows its defaults.';

/** A slider needs the arrow keys, which would otherwise turn a lecture's slides. */
function keepArrows(event: KeyboardEvent): void {
  if (event.key.startsWith('Arrow') && event.target instanceof HTMLInputElement) {
    event.stopPropagation();
  }
}

class FigureView<Setup, Result> implements ControllingView {
  readonly styles: string;
  readonly tellsFirst = true;
  /** The figure does not show the page's run, so it needs no controls for that. */
  readonly keys = {};
  #state: State<Setup>;
  /** The value of `ui.asked[id]` that `#state` stands for. */
  #published: unknown = Symbol('none');
  /** A received state that waits for the lesson to reach its stage. */
  #early: State<Setup> | undefined;
  #drawn: (State<Setup> & { result: Result }) | undefined;
  #isRunning = false;
  /** How many of this stage's examples have been shown. */
  #shown = 0;
  #isTouched = false;
  /** Whether the lesson waits for a prediction, which the controls would give away. */
  #isAsking = false;
  /** The lesson's screen when the figure was last drawn. */
  #screen: number | undefined;

  constructor(
    private readonly app: Deps,
    private readonly figure: Figure<Setup, Result>,
  ) {
    this.styles = frameStyles + figure.styles;
    this.#state = this.#startOf(0);
    app.ui.figure = this;
  }

  stop(): void {
    // A later step of the lesson must not begin with this screen's example.
    const { asked } = this.app.ui;
    if ((this.#screen ?? 0) > 0 && asked[this.figure.id] === this.#published)
      delete asked[this.figure.id];
    if (this.app.ui.figure === this) this.app.ui.figure = null;
  }

  get isChanged(): boolean {
    const { start, examples } = this.#current;
    const { step, screen } = this.app.guide;
    const isAnswered = screen > 0 || (step?.ask && !this.#isAsking);
    return !isSame(this.#state.setup, { ...start, ...(isAnswered && examples.at(-1)) });
  }

  template(): TemplateResult {
    this.#follow();
    const { figure } = this;
    const { isPresented, isLesson, screen } = this.app.guide;
    // A step's other screens only explain, and its earlier ones precede the terms of the caption.
    const hasControls = !isLesson || screen === 0;
    const hasCaption = !isLesson || screen >= 0;
    const drawn = this.#drawn;
    const scene = drawn && {
      ...drawn,
      ...(drawn.stage === this.#state.stage && this.#state),
      isPresented,
      change: this.#change,
    };
    const example = html`<button class="btn example" @click=${this.#showExample}>Show me</button>`;
    const controls = (scene: Scene<Setup, Result>) => html`
      <div class="knobs" ?inert=${this.#isAsking}>${figure.controls(scene)}
        ${isPresented ? nothing : example}</div>`;
    const content = (scene: Scene<Setup, Result>) => html`
      ${isPresented || !hasControls ? nothing : this.#goal()}
      <div class="drawing">${figure.picture(scene)}</div>
      ${hasCaption ? html`<p class="finding" data-announce>${figure.caption(scene)}</p>` : nothing}
      ${hasControls ? controls(scene) : nothing}`;
    return html`<section class="step-figure whole ${figure.id}" aria-label=${figure.name}
      aria-busy=${this.#isRunning} @keydown=${keepArrows}><div>
      ${this.app.guide.isLesson || this.app.ui.excerpt ? nothing : this.#stageMenu()}
      ${scene ? content(scene) : html`<p class="drawing">Loading…</p>`}</div></section>`;
  }

  get #current(): Stage<Setup, Result> {
    return this.figure.stages[this.#state.stage] ?? this.figure.stages[0];
  }

  #startOf(stage: number): State<Setup> {
    return { stage, setup: (this.figure.stages[stage] ?? this.figure.stages[0]).start };
  }

  #goal(): TemplateResult | typeof nothing {
    const drawn = this.#drawn;
    const stage = drawn && this.figure.stages[drawn.stage];
    if (!drawn || !stage) return nothing;
    const isReached = stage.isReached(drawn.result, drawn.setup);
    return html`<p class="figure-goal ${isReached ? 'reached' : ''}" data-announce><b>${isReached ? html`${sign('ok')} Goal reached:` : 'Goal:'}</b>
      ${tied(stage.goal)}</p>`;
  }

  #stageMenu(): TemplateResult {
    const choose = (stage: number) => {
      this.#enter(this.#startOf(stage));
      this.app.ui.changed();
    };
    return html`<div class="stages"><h2>${this.figure.name}</h2><span class="seg">${this.figure.stages.map(
      ({ name }, i) => html`<button aria-pressed=${i === this.#state.stage}
        @click=${() => choose(i)}>${name}</button>`,
    )}</span><p>${tied(this.#current.prompt)}</p></div>`;
  }

  /** The stage that the article or the lesson's step prescribes, if any. */
  get #givenStage(): number | undefined {
    if (this.app.ui.excerpt) return this.app.ui.excerpt.stage;
    const { isLesson, shown } = this.app.guide;
    if (!isLesson || shown?.look?.view !== this.figure.id) return undefined;
    return Math.min(this.figure.stages.length - 1, shown.look.depth ?? 0);
  }

  /** Takes up a state that somebody else has set, and the stage of the lesson's step. */
  #follow(): void {
    const { ui } = this.app;
    // A figure stays on screen until the next view has loaded.
    if (ui.view !== this.figure.id) return;
    const [given, stage] = [ui.asked[this.figure.id], this.#givenStage];
    if (given !== this.#published) {
      this.#early = undefined;
      const state = given === undefined ? undefined : this.#parse(given);
      if (state && state.stage === (stage ?? state.stage)) {
        this.#enter(state, isSame(state, given) ? given : state);
      } else {
        this.#enter(this.#startOf(stage ?? 0));
        this.#early = state;
      }
    } else if (stage !== undefined && stage !== this.#state.stage) {
      const early = this.#early?.stage === stage ? this.#early : undefined;
      if (early) this.#early = undefined;
      this.#enter(early ?? this.#startOf(stage));
    }
    this.#followQuestion(stage !== undefined);
    if (stage !== undefined) this.#followScreen();
  }

  /** The screens before a step's own describe the stage's start, and the later ones its last example. */
  #followScreen(): void {
    const { screen } = this.app.guide;
    const previous = this.#screen;
    const { start, examples } = this.#current;
    this.#screen = screen;
    // After a reload, the reader's own changes stay.
    const isRestored = previous === undefined && !isSame(this.#state.setup, start);
    if (screen === 0 || isRestored || (screen === previous && this.#isTouched)) return;
    const setup = Object.assign({}, start, ...(screen > 0 ? examples : []));
    if (!isSame(setup, this.#state.setup)) this.#enter({ ...this.#state, setup });
    this.#shown = screen > 0 ? examples.length : 0;
    this.#isTouched = false;
  }

  /** A prediction shows the start of its stage, and its answer shows the last example. */
  #followQuestion(isInLesson: boolean): void {
    const { phase, step } = this.app.guide;
    const isAsking = isInLesson && phase === 'asked';
    if (isAsking === this.#isAsking || phase === 'entering') return;
    this.#isAsking = isAsking;
    if (!isInLesson || !step?.ask) return;
    const { start, examples } = this.#current;
    this.#enter({ ...this.#state, setup: { ...start, ...(!isAsking && examples.at(-1)) } });
  }

  #parse(given: unknown): State<Setup> {
    const { stages, schema } = this.figure;
    const outer = z.object({ stage: whole(0, stages.length - 1), setup: z.optional(z.unknown()) });
    const { stage = 0, setup } = outer.safeParse(given).data ?? {};
    const { start, varies } = stages[stage] ?? stages[0];
    const { data } = schema.safeParse(setup);
    const varied = Object.fromEntries(varies.map((field) => [field, data?.[field]]));
    if (data && isSame(data, { ...start, ...varied })) return { stage, setup: data };
    // This runs during a render, which must not request another one.
    queueMicrotask(() => this.app.ui.say(INVALID));
    return this.#startOf(stage);
  }

  #enter(state: State<Setup>, published: unknown = state): void {
    this.#shown = 0;
    this.#isTouched = false;
    this.#set(state, published);
  }

  #update(part: Partial<Setup> | undefined): void {
    const { stage, setup } = this.#state;
    this.#early = undefined;
    this.#set({ stage, setup: { ...setup, ...part } });
    this.app.ui.changed();
  }

  #change = (part: Partial<Setup>): void => {
    // The controls of the previous stage are on screen until this one has run.
    if (this.#drawn?.stage !== this.#state.stage) return;
    this.#isTouched = true;
    this.#update(part);
  };

  #showExample = (): void => {
    const { examples } = this.#current;
    this.#update(examples[this.#shown++ % examples.length]);
  };

  /** A lecturer who has used the controls needs no examples. */
  demonstrate(): boolean {
    if (this.app.guide.shown?.look?.view !== this.figure.id) return false;
    this.#follow();
    if (this.#isTouched || this.#shown >= this.#current.examples.length) return false;
    this.#showExample();
    return true;
  }

  undoExample(): boolean {
    if (this.app.guide.shown?.look?.view !== this.figure.id) return false;
    this.#follow();
    if (this.#isTouched || this.#shown === 0) return false;
    const earlier = this.#current.examples.slice(0, this.#shown - 1);
    this.#enter(this.#startOf(this.#state.stage));
    for (const _ of earlier) this.#showExample();
    this.app.ui.changed();
    return true;
  }

  #set(state: State<Setup>, published: unknown = state): void {
    this.#state = state;
    this.#published = published;
    this.app.ui.asked[this.figure.id] = published;
    if (!this.#isRunning) this.app.ui.guard(this.#runLatest());
  }

  /** Changes that arrive during a run are merged into one further run. */
  async #runLatest(): Promise<void> {
    this.#isRunning = true;
    try {
      for (let done: State<Setup> | undefined; done !== this.#state;) {
        done = this.#state;
        const trial = trialsOn(this.app.session);
        const result = await this.figure.run(trial, done.setup);
        this.#drawn = { ...done, result };
        this.app.ui.changed();
      }
    } finally {
      this.#isRunning = false;
      this.app.ui.changed();
    }
  }
}

export const viewOf =
  <Setup, Result>(figure: Figure<Setup, Result>): MakeView =>
  (app) =>
    new FigureView(app, figure);
