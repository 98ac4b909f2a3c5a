/** Loads Explore's panels and stories on first use, and lets time run where the user expects it. */

import type { LitElement } from 'lit';
import type { Explorer } from '../features/health/explorer';
import type { App } from '../state/app';
import { isFirstMinute, isLearn } from '../state/layout';
import { isShop, REAL_TIME } from '../state/shop';
import type { Stories } from '../state/stories';
import { adopt } from '../ui/adopt';

export class LazyExplorer {
  #explorer: Explorer | null = null;
  #loading: Promise<Stories> | undefined;
  /** After an explicit pause, a command no longer starts the clock. */
  #isPaused = false;
  /** The speed to return to when the user leaves the shop. */
  #rateBefore: number | null = null;

  constructor(
    private readonly app: App,
    private readonly host: LitElement,
    private readonly announce: (sentence: string) => void,
  ) {
    const { ui, playback, guide } = app;
    playback.on('pause', () => {
      this.#isPaused = true;
    });
    playback.on('play', () => {
      this.#isPaused = false;
    });
    ui.on('reset', () => this.#setSpeed());
    // A lesson that the shop replaces restores its own earlier speed after the reset.
    ui.on('opened', () => isShop(app.run) && !guide.isOpen && this.#setSpeed());
    ui.on('command', () => {
      const isFreePlay = !isLearn(app) && !isFirstMinute(app) && !guide.isOpen && !ui.room;
      if (isFreePlay && !this.#isPaused && !playback.player.playing) playback.play();
    });
  }

  /** Returns null until its code has loaded. */
  get(): Explorer | null {
    if (!this.#loading) this.app.ui.guard(this.load());
    return this.#explorer;
  }

  load(): Promise<Stories> {
    this.#loading ??= this.#load();
    return this.#loading;
  }

  async #load(): Promise<Stories> {
    const [{ Explorer, styles }, stories] = await Promise.all([
      import('../features/health/explorer'),
      import('../features/stories/stories'),
    ]);
    const { app, host, announce } = this;
    adopt(host.shadowRoot, styles + stories.styles);
    const find = (selector: string) =>
      host.updateComplete.then(() => host.renderRoot.querySelector<HTMLElement>(selector));
    app.ui.stories = new stories.Storyteller(app, { announce, find });
    this.#explorer = new Explorer(app, host.renderRoot, announce);
    await this.app.session.pull();
    return app.ui.stories;
  }

  #setSpeed(): void {
    const { run, playback } = this.app;
    const { player } = playback;
    if (isShop(run)) {
      this.#rateBefore ??= player.rate;
      player.rate = REAL_TIME;
    } else {
      player.rate = this.#rateBefore ?? player.rate;
      this.#rateBefore = null;
    }
  }
}
