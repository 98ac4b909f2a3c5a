/**
 * The frame of an interactive figure: a picture, a caption and controls. Every change of a control
 * is run on the engine. A figure has stages that add one idea each. A lesson's step chooses the
 * stage with `look.depth`; elsewhere the reader does.
 */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { tied } from '../../state/content/format';
import type { ControllingView, MakeView } from '../../ui/view';
import frameStyles from './figure.css?inline';
import { type RunTrial, trialsOn } from './trial';

export interface Stage<Setup> {
  name: string;
  /** What to try. A lesson says this in its own text. */
  prompt: string;
  /** Adapts the reader's setup when this stage opens. */
  enter?(setup: Setup): Setup;
  /** What "Show me" and a lecturer's clicker go through. */
  examples: readonly Partial<Setup>[];
}

export interface Scene<Setup, Result> {
  stage: number;
  /** What the controls show. `result` may still be that of the previous setup. */
  setup: Setup;
  result: Result;
  change(part: Partial<Setup>): void;
}

export interface Figure<Setup, Result> {
  /** The id of its view. */
  id: string;
  name: string;
  styles: string;
  initial: Setup;
  stages: readonly [Stage<Setup>, ...Stage<Setup>[]];
  run(trial: RunTrial, setup: Setup, previous?: Result): Promise<Result>;
  picture(scene: Scene<Setup, Result>): TemplateResult;
  caption(scene: Scene<Setup, Result>): unknown;
  controls(scene: Scene<Setup, Result>): TemplateResult;
}

type Deps = Pick<App, 'ui' | 'guide' | 'session'>;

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
  #stage = -1;
  #chosenStage = 0;
  #setup: Setup;
  #result: Result | undefined;
  #isRunning = false;
  /** How many of this stage's examples have been shown. */
  #shown = 0;
  #isTouched = false;

  constructor(
    private readonly app: Deps,
    private readonly figure: Figure<Setup, Result>,
  ) {
    this.styles = frameStyles + figure.styles;
    this.#setup = figure.initial;
    app.ui.demonstrate = this.#demonstrate;
  }

  stop(): void {
    if (this.app.ui.demonstrate === this.#demonstrate) this.app.ui.demonstrate = null;
  }

  template(): TemplateResult {
    this.#followStage();
    const { figure } = this;
    const result = this.#result;
    const scene = result && {
      stage: this.#stage,
      setup: this.#setup,
      result,
      change: this.#change,
    };
    const content = (scene: Scene<Setup, Result>) => html`
      <div class="drawing">${figure.picture(scene)}</div>
      <p class="finding" role="status">${figure.caption(scene)}</p>
      <div class="knobs">${figure.controls(scene)}
        <button class="btn example" @click=${this.#showExample}>Show me</button></div>`;
    return html`<section class="step-figure whole ${figure.id}" aria-label=${figure.name}
      aria-busy=${this.#isRunning} @keydown=${keepArrows}><div>
      ${this.app.guide.isLesson ? nothing : this.#stageMenu()}
      ${scene ? content(scene) : html`<p class="drawing">Loading…</p>`}</div></section>`;
  }

  get #current(): Stage<Setup> {
    return this.figure.stages[this.#stage] ?? this.figure.stages[0];
  }

  #stageMenu(): TemplateResult {
    const choose = (stage: number) => {
      this.#chosenStage = stage;
      this.app.ui.changed();
    };
    return html`<div class="stages"><span class="seg">${this.figure.stages.map(
      ({ name }, i) => html`<button aria-pressed=${i === this.#stage} @click=${() => choose(i)}
        >${name}</button>`,
    )}</span><p>${tied(this.#current.prompt)}</p></div>`;
  }

  #followStage(): void {
    const { isLesson, step } = this.app.guide;
    // A step without this figure keeps the stage, until its own view has loaded.
    const depth = step?.look?.view === this.figure.id ? (step.look.depth ?? 0) : this.#stage;
    const last = this.figure.stages.length - 1;
    const stage = Math.max(0, Math.min(last, isLesson ? depth : this.#chosenStage));
    if (stage === this.#stage) return;
    this.#stage = stage;
    this.#shown = 0;
    this.#isTouched = false;
    this.#set(this.#current.enter?.(this.#setup) ?? this.#setup);
  }

  #change = (part: Partial<Setup>): void => {
    this.#isTouched = true;
    this.#set({ ...this.#setup, ...part });
    this.app.ui.changed();
  };

  #showExample = (): void => {
    const { examples } = this.#current;
    this.#set({ ...this.#setup, ...examples[this.#shown++ % examples.length] });
    this.app.ui.changed();
  };

  /** A lecturer who has used the controls needs no examples. */
  #demonstrate = (): boolean => {
    if (this.app.guide.step?.look?.view !== this.figure.id) return false;
    this.#followStage();
    if (this.#isTouched || this.#shown >= this.#current.examples.length) return false;
    this.#showExample();
    return true;
  };

  #set(setup: Setup): void {
    this.#setup = setup;
    if (!this.#isRunning) this.app.ui.guard(this.#runLatest());
  }

  /** Changes that arrive during a run are merged into one further run. */
  async #runLatest(): Promise<void> {
    this.#isRunning = true;
    try {
      for (let done: Setup | undefined; done !== this.#setup; ) {
        done = this.#setup;
        this.#result = await this.figure.run(trialsOn(this.app.session), done, this.#result);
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
