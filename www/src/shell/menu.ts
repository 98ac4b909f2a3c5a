/** The frame of the course map and the gallery, which cover the page. Their contents load later. */

import { html, nothing, type TemplateResult } from 'lit';
import { splitTitle } from '../state/content/scenarios';
import { notLoaded } from '../state/text';
import { adopt } from '../ui/adopt';
import { sign } from '../ui/sign';
import type { Parts } from './parts';

export type MenuPage = 'course' | 'scenarios';

const TITLES: Record<MenuPage, string> = { course: 'Course', scenarios: 'Scenarios' };

export class Menu {
  /** Null while it is closed. */
  page: MenuPage | null = null;
  #directory: typeof import('./directory') | null = null;
  #error = '';
  #query = '';
  /** Whether a choice is being opened. The menu covers that, and closes when it is done. */
  #isBusy = false;

  /** `changed` is called when the menu opens, closes, or has something else to show. */
  constructor(
    private readonly parts: Parts,
    private readonly changed: () => void,
  ) {
    parts.app.ui.on('lessons', () => this.show('course'));
    parts.app.ui.on('pasted', this.close);
  }

  get isOpen(): boolean {
    return this.page !== null;
  }

  show(page: MenuPage): void {
    this.page = page;
    this.#query = '';
    this.changed();
    if (!this.#directory) void this.#load();
  }

  close = (): void => {
    this.page = null;
    this.changed();
  };

  /** The short name of the open scenario. */
  name(): string {
    return splitTitle(this.parts.app.run.source.title ?? '')[0];
  }

  /** Explore's button, which names the open scenario. */
  button(): TemplateResult {
    return html`<button class="scenario" aria-haspopup="dialog" aria-expanded=${this.isOpen}
      title="Scenarios and the course" @click=${() => this.show('scenarios')}
      ><span class="unseen">Scenario: </span
      ><b>${this.name() || 'a scenario'}</b><i class="caret"></i></button>`;
  }

  template(): TemplateResult | typeof nothing {
    const { page } = this;
    if (!page) return nothing;
    const other = page === 'course' ? 'scenarios' : 'course';
    return html`<section class="menu" role="dialog" aria-modal="true" aria-labelledby="menu-title"
        aria-busy=${this.#isBusy} tabindex="-1" @keydown=${this.#keys}>
      <div class="menu-head"><h2 id="menu-title">${TITLES[page]}</h2>
        <button class="quiet" @click=${() => this.show(other)}>${TITLES[other]}</button>
        <input type="search" aria-label="Search lessons and scenarios" placeholder="Search"
          autocomplete="off" .value=${this.#query} @input=${this.#typed} />
        <button class="btn" @click=${this.close}>Close</button></div>
      ${this.#contents(page)}</section>`;
  }

  #contents(page: MenuPage): TemplateResult {
    if (this.#error) return html`<p class="why" role="alert">${sign('bad')}${this.#error}</p>`;
    const contents = this.#directory?.directory(this.parts, page, this.#query, this.#choose);
    return contents ?? html`<p role="status">Loading…</p>`;
  }

  async #load(): Promise<void> {
    this.#error = '';
    try {
      const directory = await import('./directory');
      if (!this.#directory) adopt(this.parts.host.shadowRoot, directory.styles);
      this.#directory = directory;
    } catch {
      this.#error = notLoaded('The course');
    }
    this.changed();
  }

  #choose = (work: () => unknown) => async (): Promise<void> => {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.changed();
    try {
      await this.parts.app.session.settled();
      await work();
    } catch (error) {
      this.parts.app.ui.say(error);
    }
    this.#isBusy = false;
    this.close();
  };

  #typed = (event: Event): void => {
    this.#query = (event.target as HTMLInputElement).value;
    this.changed();
  };

  /** The up and down arrows move through the search field and the entries. */
  #keys = (event: KeyboardEvent): void => {
    const move = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === 'Escape') this.close();
    else if (move) {
      const menu = event.currentTarget as HTMLElement;
      const stops = [...menu.querySelectorAll<HTMLElement>('input, .go, .offer')];
      stops[stops.indexOf(event.target as HTMLElement) + move]?.focus();
    } else return;
    event.preventDefault();
  };
}
