/** The browser's own Back and Forward go from run to run. */

import type { App } from '../state/app';

export class Steps {
  #app: () => App | null;

  /** `app` returns null while the page shows a live ring. */
  constructor(app: () => App | null) {
    this.#app = app;
  }

  start(): void {
    window.addEventListener('popstate', this.#stepped);
    window.addEventListener('pagehide', this.#hidden);
  }

  stop(): void {
    window.removeEventListener('popstate', this.#stepped);
    window.removeEventListener('pagehide', this.#hidden);
  }

  /** For when this tab is loaded again. */
  #hidden = (): void => this.#app()?.past.save();

  /** Another run has taken a run's place. */
  parted = (from: string, to: string): void => {
    if (!this.#app()?.ui.isWhole) return;
    history.replaceState({ run: from }, '');
    history.pushState({ run: to }, '');
  };

  /** Another address begins anew by itself. */
  #stepped = ({ state }: PopStateEvent): void => {
    const { run } = (state ?? {}) as { run?: string };
    const app = this.#app();
    if (run && app?.ui.isWhole) app.past.stepTo(run).catch(app.ui.say);
  };
}
