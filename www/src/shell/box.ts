/** The stage's box: the tabs of all views, and the view that is chosen. */

import { html, nothing, type TemplateResult } from 'lit';
import { cache } from 'lit/directives/cache.js';
import { keyed } from 'lit/directives/keyed.js';
import type { App } from '../state/app';
import { isLearn } from '../state/layout';
import { notLoaded } from '../state/text';
import { adopt } from '../ui/adopt';
import { reveal } from '../ui/reveal';
import type { ControllingView, View, ViewRow } from '../ui/view';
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
  /** Where whoever leaves a view that was asked for comes back to. */
  #before = '';
  #removeStyles = () => {};
  /** The tab that was brought into sight, and how much room there was. */
  #inSight = '';
  /** Some tabs have no room. */
  #hasMore = false;

  constructor(app: App, host: HTMLElement) {
    this.#app = app;
    this.#host = host;
    app.playback.drawers.add((realMs) => this.#view?.draw?.(realMs));
    app.ui.questions = () => this.#view?.questions?.() ?? {};
  }

  /** The tabs; their arrows move as in any list of tabs. */
  tabs(): TemplateResult {
    const rows = this.#rows();
    const chosen = this.#chosen();
    return html`<div class="views" role="tablist" aria-label="Views" @keydown=${this.#keys}>
      ${rows.map(
        (row) => html`<button role="tab" id="view-${row.id}" aria-controls="stage"
          aria-selected=${row === chosen} tabindex=${row === chosen ? 0 : -1} title=${row.title}
          @click=${() => this.#app.ui.showView(row.id)}>${row.name}</button>`,
      )}</div>
      <button class="more-views" title="More views" tabindex="-1" aria-hidden="true"
        ?hidden=${!this.#hasMore} @click=${this.#turn}>⋯</button>`;
  }

  /** Where not all tabs have room: on to the others, and back. */
  #turn = (): void => {
    const list = this.#list();
    if (list) list.scrollLeft = list.scrollLeft > 0 ? 0 : list.scrollWidth;
  };

  #list(): HTMLElement | null {
    return this.#host.shadowRoot?.querySelector('.views') ?? null;
  }

  /** The elements of a view that stays are kept too, and put back as they were. */
  template(): unknown {
    const view = this.#view;
    if (!view) return nothing;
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
  rendered(): void {
    const { run, ui } = this.#app;
    const own = isLearn(this.#app) && VIEWS.find((one) => one.opensFor?.(run.source));
    if (own && ui.view !== own.id) ui.showView(own.id);
    const row = this.#chosen();
    const list = this.#list();
    const hasMore = list !== null && list.scrollWidth > list.clientWidth + 1;
    const inSight = `${row.id} ${this.#hasMore} ${list?.clientWidth}`;
    if (inSight !== this.#inSight) {
      this.#inSight = inSight;
      reveal(list?.querySelector(`#view-${row.id}`));
    }
    if (hasMore !== this.#hasMore) {
      this.#hasMore = hasMore;
      this.#app.ui.changed();
    }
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

  #close(): void {
    if (!this.#stays) this.#view?.stop?.();
    this.#removeStyles();
    this.#view = null;
  }

  #rows(): readonly ViewRow[] {
    const { view } = this.#app.ui;
    const hasTab = (row: ViewRow) => !(row.isAskedFor || row.isForLessons) || row.id === view;
    return VIEWS.filter(hasTab);
  }

  /** Leaves a view that somebody has asked for, to the one before; false where none is open. */
  leave(): boolean {
    if (!this.#chosen().isAskedFor || this.keys) return false;
    this.#app.ui.showView(this.#before);
    return true;
  }

  /** A link may name a view that this page does not have. */
  #chosen(): ViewRow {
    return this.#rows().find((row) => row.id === this.#app.ui.view) ?? VIEWS[0];
  }

  /** The view before stays until this one has come. */
  async #open(row: ViewRow): Promise<void> {
    if (this.#row && !this.#row.isAskedFor) this.#before = this.#row.id;
    this.#row = row;
    try {
      const { view: make } = await row.load();
      // Somebody may have chosen another one meanwhile.
      if (row !== this.#row) return;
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
  }

  #keys = (event: KeyboardEvent): void => {
    const rows = this.#rows();
    const here = rows.indexOf(this.#chosen());
    const places: Record<string, number> = {
      ArrowRight: (here + 1) % rows.length,
      ArrowLeft: (here + rows.length - 1) % rows.length,
      Home: 0,
      End: rows.length - 1,
    };
    const next = rows[places[event.key] ?? -1];
    if (!next) return;
    event.preventDefault();
    this.#app.ui.showView(next.id);
    const list = event.currentTarget as HTMLElement;
    list.querySelector<HTMLElement>(`#view-${next.id}`)?.focus();
  };
}
