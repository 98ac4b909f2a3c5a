/** The pages that cover the stage: the course map, the gallery, the lab and practice. */

import { nothing } from 'lit';
import type { Page } from '../state/place';
import type { Cover } from '../state/ui-state';
import { samePlace } from './focus-keeper';
import { MENU_TITLES } from './menu';
import type { Parts } from './parts';

export class Pages {
  #cover: Cover | null = null;

  constructor(private readonly parts: Parts) {}

  /** Undefined while no page is open. */
  get title(): string | undefined {
    const { page } = this.parts.menu;
    return page ? MENU_TITLES[page] : this.#cover?.title;
  }

  /** Returns the function that shows the page. Throws if its name is invalid. */
  async load(page: Page): Promise<() => void> {
    const open = await this.#opener(page);
    return () => {
      const { app, menu } = this.parts;
      app.ui.adjust({ page });
      const cover = open();
      if (cover !== this.#cover) this.stop();
      this.#cover = cover;
      if (menu.page) menu.opened();
    };
  }

  async #opener(page: Page): Promise<() => Cover | null> {
    const { app, host } = this.parts;
    if (page.kind === 'lab') {
      return (await import('../features/lab/lab')).loadLab(app, host, page.name);
    }
    if (page.kind !== 'practice') return () => null;
    const { openPractice } = await import('../features/practice/practice');
    return () => openPractice(app, host, page, this.#cover);
  }

  close(): void {
    const { ui } = this.parts.app;
    if (!ui.place.page) return;
    this.stop();
    ui.adjust({ page: null });
    const isEditing = ui.place.draft !== null;
    const usual = isEditing ? '.cm-content' : 'button:is(.scenario, .to-course)';
    this.parts.focusAfterRender(samePlace(this.parts.host.shadowRoot?.activeElement) ?? usual);
  }

  stop(): void {
    this.#cover?.stop();
    this.#cover = null;
  }

  template(header: () => unknown): unknown {
    const { app, menu } = this.parts;
    return app.ui.place.page ? (this.#cover ?? menu).template(header()) : nothing;
  }
}
