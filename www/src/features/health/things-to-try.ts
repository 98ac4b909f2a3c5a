/** The shop's list of things to try, and its switch between placements. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { openShop, replay, withPlacement } from '../../state/shop';
import type { Situation } from '../../ui/health-words';
import { sign } from '../../ui/sign';
import { TASKS, type Task } from './tasks';

type Deps = Pick<App, 'run' | 'ui' | 'actions' | 'playback'>;

export class ThingsToTry {
  /** What each finished task has shown. It outlasts the run. */
  readonly #results = new Map<Task, string>();
  /** The task that the user has unfolded. Otherwise the first unfinished one is. */
  #chosen: Task | null = null;

  constructor(private readonly app: Deps) {}

  observe(situation: Situation): void {
    for (const task of TASKS) {
      const result = task.result(situation, this.app.run.source.config ?? {});
      if (!result) continue;
      if (this.#chosen === task && !this.#results.has(task)) this.#chosen = null;
      this.#results.set(task, result);
    }
  }

  get #open(): Task | undefined {
    return this.#chosen ?? TASKS.find((task) => !this.#results.has(task));
  }

  /** The one line of a folded guide. */
  get line(): string {
    const task = this.#open;
    return task ? `Try this: ${task.title.toLowerCase()}` : 'You have tried all five things';
  }

  template(): TemplateResult {
    const { app } = this;
    const config = app.run.source.config ?? {};
    const isVirtual = !config.hash_space;
    const toggle = () => app.ui.guard(replay(app, withPlacement(config, !isVirtual)));
    return html`<h2>Five things to try</h2>
      <ol class="things" aria-label="Things to try">${TASKS.map((task) => this.#item(task))}</ol>
      <div class="button-row">
        <button class="btn" title="Replay this run with the other placement (§4.2)" @click=${toggle}
          >${isVirtual ? 'Use one token per node' : 'Use virtual nodes'}</button>
        <button class="btn" @click=${() => app.ui.guard(openShop(app))}>Start over</button></div>`;
  }

  #item(task: Task): TemplateResult {
    const result = this.#results.get(task);
    const isOpen = task === this.#open;
    const choose = () => {
      this.#chosen = task;
      this.app.ui.changed();
    };
    return html`<li class=${isOpen ? 'open' : ''}>
      <button aria-expanded=${isOpen} @click=${choose}
        >${result ? sign('ok') : html`<i class="box"></i>`}<span
        >${task.title}${result ? html`<span class="unseen">, done</span>` : nothing}</span></button>
      ${result ? html`<p class="result">${result}</p>` : nothing}
      ${isOpen ? html`${this.#setup(task)}<p>${task.steps}</p>` : nothing}</li>`;
  }

  #setup({ setup }: Task): TemplateResult | typeof nothing {
    const { app } = this;
    const config = app.run.source.config ?? {};
    if (!setup) return nothing;
    if (Object.entries(setup.settings).every(([name, value]) => config[name] === value)) {
      return nothing;
    }
    const apply = ({ currentTarget }: Event) => {
      (currentTarget as Element).closest('li')?.querySelector('button')?.focus();
      app.ui.guard(openShop(app, setup.settings));
    };
    return html`<p><button class="btn" title="Starts a new shop" @click=${apply}
      >${setup.label}</button></p>`;
  }
}
