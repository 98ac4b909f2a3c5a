/** What is done to all: a load, a node more, a cut, the heal. One panel is open at a time. */

import { html, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { Cutter } from './cutter';
import { Joiner } from './joiner';
import { Loader } from './loader';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'actions'>;

export class Tools {
  readonly cutter: Cutter;
  #app: Deps;
  #joiner: Joiner;
  #loader: Loader;

  constructor(app: Deps) {
    this.#app = app;
    this.cutter = new Cutter(app);
    this.#joiner = new Joiner(app);
    this.#loader = new Loader(app);
  }

  /** Each with the class of the button that opens it. */
  #panels(): [string, Loader | Joiner | Cutter][] {
    return [
      ['load', this.#loader],
      ['add', this.#joiner],
      ['cut', this.cutter],
    ];
  }

  buttons(): TemplateResult {
    const names: Record<string, string> = { load: 'Load…', add: 'Add a node…', cut: 'Partition…' };
    return html`<div class="tools">
        ${this.#panels().map(
          ([look, panel]) => html`<button class="quiet ${look}" aria-expanded=${panel.isOpen}
          @click=${() => this.#show(panel.isOpen ? '' : look)}>${names[look]}</button>`,
        )}
        <button class="quiet heal" ?disabled=${!this.#wounded()}
          @click=${() => void this.#app.actions.act({ heal: {} })}>Heal all</button>
      </div>`;
  }

  #show(look: string): void {
    for (const [other, panel] of this.#panels()) panel.isOpen = other === look;
    this.#app.ui.changed();
  }

  /** The open panel; Escape leads back to the button that opened it. */
  panel(): TemplateResult {
    return html`<div @keydown=${this.#keys}>${this.#panels().map(([, one]) => one.panel())}</div>`;
  }

  #keys = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    const open = this.#panels().find(([, panel]) => panel.isOpen)?.[0] ?? 'add';
    const root = (event.currentTarget as HTMLElement).getRootNode() as ShadowRoot;
    this.#show('');
    root.querySelector<HTMLElement>(`.tools .${open}`)?.focus();
  };

  #wounded(): boolean {
    const { frame, snap } = this.#app.run;
    return (snap?.faults ?? []).some(({ to_ms = Infinity }) => to_ms > frame.now);
  }
}
