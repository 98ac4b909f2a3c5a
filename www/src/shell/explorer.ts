/** Loads Explore's panels and stories on first use, and lets time run where the user expects it. */

import type { LitElement } from 'lit';
import type { Explorer } from '../features/health/explorer';
import type { ShopPanels } from '../features/shop/panels';
import type { Storyteller } from '../features/stories/stories';
import type { App } from '../state/app';
import { isFirstMinute, isLearn } from '../state/layout';
import type { Stories } from '../state/shop/stories';
import { adopt } from '../ui/adopt';
import type { Overlay } from '../ui/mode';

export class LazyExplorer {
  /** Null until its code has loaded. */
  storyMode: Overlay | null = null;
  #explorer: Explorer | null = null;
  #shopPanels: () => ShopPanels | null = () => null;
  #loading: Promise<Stories> | undefined;
  /** After an explicit pause, a command no longer starts the clock. */
  #isPaused = false;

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
    ui.on('command', () => {
      const isFreePlay = !isLearn(app) && !isFirstMinute(app) && !guide.isOpen && !ui.room;
      const isHeld = this.#isPaused || app.excursions.kind !== undefined;
      if (isFreePlay && !isHeld && !playback.player.playing) playback.play();
    });
  }

  /** Returns null until its code has loaded. */
  get(): Explorer | null {
    if (!this.#loading) this.app.ui.guard(this.load());
    return this.#explorer;
  }

  shopPanels(): ShopPanels | null {
    return this.get() && this.#shopPanels();
  }

  load(): Promise<Stories> {
    this.#loading ??= this.#load();
    return this.#loading;
  }

  async #load(): Promise<Stories> {
    const [{ Explorer, styles }, shop, stories, { storyMode }, gossip] = await Promise.all([
      import('../features/health/explorer'),
      import('./simulated-shop'),
      import('../features/stories/stories'),
      import('../features/stories/mode'),
      import('./simulated-gossip'),
    ]);
    const { app, host, announce } = this;
    adopt(host.shadowRoot, styles + shop.styles + stories.styles + gossip.styles);
    const find = (selector: string) =>
      host.updateComplete.then(() => host.renderRoot.querySelector<HTMLElement>(selector));
    const view = gossip.simulatedGossip(app, () => app.ui.guard(storyteller.close()));
    const storyteller: Storyteller = new stories.Storyteller(app, { find, gossip: view });
    app.ui.stories = storyteller;
    app.ui.recovery = new shop.SlowMotion(app);
    this.storyMode = storyMode(app, storyteller, view);
    this.#explorer = new Explorer(app, host.renderRoot);
    this.#shopPanels = shop.simulatedShop(app, host, announce);
    await this.app.session.pull();
    return storyteller;
  }
}
