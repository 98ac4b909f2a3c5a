/** The stage's box: it loads and holds the chosen view. */

import { html, nothing, type TemplateResult } from 'lit';
import { cache } from 'lit/directives/cache.js';
import { keyed } from 'lit/directives/keyed.js';
import type { App } from '../state/app';
import { isLearn } from '../state/layout';
import { notLoaded } from '../state/text';
import { adopt } from '../ui/adopt';
import type { ControllingView, View, ViewRow } from '../ui/view';
import { viewMenu } from './view-menu';
import { VIEWS } from './views';

export class ViewBox {
  #app: App;
  #host: HTMLElement;
  #view: ControllingView | null = null;
  /** Whether it is one of those that stay. */
  #stays = false;
  /** Those that stay when another view is chosen. */
  #staying = new Map<ViewRow, View>();
  /** The row that `#view` is of, or is to be of once it has been loaded. */
  #row: ViewRow | null = null;
  #loaded: ViewRow | null = null;
  #requests = 0;
  /** Where whoever leaves a view that was asked for comes back to. */
  #before = '';
  #removeStyles = () => {};

  constructor(app: App, host: HTMLElement) {
    this.#app = app;
    this.#host = host;
    app.playback.drawers.add((realMs) => this.#view?.draw?.(realMs));
    app.ui.questions = () => this.#view?.questions?.() ?? {};
  }

  get isLoading(): boolean {
    return this.#chosen() !== this.#loaded;
  }

  menu(): TemplateResult {
    return viewMenu(this.#app.ui, this.#chosen(), this.#app.run.snap?.ring);
  }

  /** The elements of a view that stays are kept too, and put back as they were. */
  template(replacement?: unknown): unknown {
    const view = this.#view;
    // Leaving `cache` would discard the ring's canvas, on which its painter goes on drawing.
    if (!view || replacement) return cache(replacement ?? nothing);
    const template = view.template();
    return cache(this.#stays ? template : html`${keyed(view, template)}`);
  }

  aside(): TemplateResult | typeof nothing {
    return this.#view?.aside?.() ?? nothing;
  }

  /** Whether newcomers read in the view itself what to try. */
  get tellsFirst(): boolean {
    return this.#view?.tellsFirst ?? false;
  }

  get keys(): ControllingView['keys'] {
    return this.#view?.keys;
  }

  /** After each render of the page. */
  rendered(isNavigating: boolean): void {
    const { run, ui, guide } = this.#app;
    if (guide.jumpTarget !== null) return;
    const own = isLearn(this.#app) && VIEWS.find((one) => one.opensFor?.(run.source));
    if (own && !isNavigating && ui.view !== own.id) ui.showView(own.id);
    const row = this.#chosen();
    // Only the ring can do without a run, so any other view waits for the engine.
    if (!run.kept && row !== VIEWS[0]) return;
    if (row !== this.#row) void this.#open(row);
    else this.#view?.rendered?.();
  }

  themed(): void {
    const views = new Set([this.#view, ...this.#staying.values()]);
    for (const view of views) view?.themed?.();
  }

  stop(): void {
    this.#close();
    for (const view of this.#staying.values()) view.stop?.();
    this.#staying.clear();
  }

  /** Stops the open view at once, so that it does not see the run of the next place. */
  close(): void {
    if (!this.#stays) this.#close();
    [this.#row, this.#loaded, this.#before] = [null, null, ''];
  }

  #close(): void {
    if (!this.#stays) this.#view?.stop?.();
    this.#removeStyles();
    this.#view = null;
  }

  /** Leaves a view that somebody has asked for, to the one before; false where none is open. */
  leave(): boolean {
    if (!this.#chosen().isAskedFor || this.keys) return false;
    this.#app.ui.showView(this.#before);
    return true;
  }

  /** A link may name a view that this page does not have. */
  #chosen(): ViewRow {
    return VIEWS.find((row) => row.id === this.#app.ui.view) ?? VIEWS[0];
  }

  /** The view before stays until this one has come. */
  async #open(row: ViewRow): Promise<void> {
    if (this.#row && !this.#row.isAskedFor) this.#before = this.#row.id;
    this.#row = row;
    const request = ++this.#requests;
    try {
      const { view: make } = await row.load();
      // Somebody may have chosen another one meanwhile, and then this one again.
      if (row !== this.#row || request !== this.#requests) return;
      this.#close();
      this.#view = this.#staying.get(row) ?? make(this.#app, this.#host);
      this.#stays = row.stays ?? false;
      if (this.#stays) this.#staying.set(row, this.#view);
      this.#removeStyles = adopt(this.#host.shadowRoot, this.#view.styles ?? '');
      void this.#app.session.pull();
      this.#app.ui.changed();
    } catch {
      this.#app.ui.say(notLoaded(`The view “${row.name}”`));
    }
    this.#loaded = row;
  }
}
