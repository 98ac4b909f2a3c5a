/** The browser's own Back and Forward go from run to run. */

import type { App } from '../state/app';
import { Parted } from '../state/past';

export class Steps {
  #app: () => App;

  constructor(app: () => App) {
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
  #hidden = (): void => this.#app().past.save();

  /** Another run has taken a run's place. */
  parted = (event: Event): void => {
    if (!(event instanceof Parted) || !this.#app().isWhole) return;
    history.replaceState({ run: event.from }, '');
    history.pushState({ run: event.to }, '');
  };

  /** Another address begins anew by itself. */
  #stepped = ({ state }: PopStateEvent): void => {
    const { run } = (state ?? {}) as { run?: string };
    const app = this.#app();
    if (run && !app.link && app.isWhole)
      app.past.stepTo(run).catch((error: unknown) => app.say(error));
  };
}
